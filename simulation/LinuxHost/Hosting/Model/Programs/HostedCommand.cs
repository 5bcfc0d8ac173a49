using SimGraph.Hosting.Model.Images;
using SimGraph.Posix.Files;

namespace SimGraph.Hosting.Model.Programs;

/// <summary>A program and its arguments, for one machine.</summary>
/// <param name="Machine">The machine name, which is also its host name.</param>
/// <param name="Program">The full path of the assembly.</param>
/// <param name="Arguments">The arguments passed to <c>Main</c>.</param>
internal sealed record HostedCommand(string Machine, string Program, IReadOnlyList<string> Arguments)
{
    /// <summary>Additional environment variables of this machine, as <c>NAME=VALUE</c>. The last value of a name applies.</summary>
    public IReadOnlyList<string> Variables { get; init; } = [];

    /// <summary>The full path of the folder in which the program starts; null for the simulator's working folder.</summary>
    public string? WorkingFolder { get; init; }

    /// <summary>The folder that has the program's files in its container; null outside a container. The text form lacks it.</summary>
    public string? ImageFolder { get; init; }

    /// <summary>See <see cref="HostedProgram.Root"/>. The text form lacks it.</summary>
    public ImageRoot? Root { get; init; }

    /// <summary>The files of <see cref="Root"/>, during a run.</summary>
    public ImageIndex? Image { get; init; }

    /// <summary>Where the program sees its real folders. The text form lacks it.</summary>
    public FolderMounts Mounts { get; init; } = FolderMounts.None;

    /// <summary>The variables of the machine and the system, which <see cref="Variables"/> override. The text form lacks them.</summary>
    public IReadOnlyList<string> Defaults { get; init; } = [];

    /// <summary>The culture for formats and comparisons, unless a variable names one. The text form lacks it.</summary>
    public string? Culture { get; init; }

    /// <summary>The signal that asks a native program to stop. The text form lacks it.</summary>
    public int StopSignal { get; init; } = 15;
}
