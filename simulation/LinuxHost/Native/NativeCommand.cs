using SimGraph.Posix.Files;

namespace SimGraph.Hosting.Native;

/// <summary>How the first process of a native machine starts.</summary>
/// <param name="Program">An executable file, as the program sees it. A name without a slash is looked for in <c>PATH</c>.</param>
/// <param name="Arguments">The arguments after the program's name.</param>
/// <param name="Variables">The whole environment, as <c>NAME=VALUE</c>.</param>
/// <param name="WorkingFolder">A full path.</param>
internal sealed record NativeCommand(string Program, IReadOnlyList<string> Arguments, IReadOnlyList<string> Variables, string WorkingFolder)
{
    /// <summary>The signal that requests a graceful stop. Defaults to SIGTERM.</summary>
    public int StopSignal { get; init; } = 15;

    public FolderMounts Mounts { get; init; } = FolderMounts.None;

    /// <summary>The root file system; null for the real one.</summary>
    public ImageIndex? Image { get; init; }

    /// <summary>In an image: <c>USER</c> or <c>USER:GROUP</c>; empty for root.</summary>
    public string User { get; init; } = string.Empty;
}
