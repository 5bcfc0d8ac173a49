using SimGraph.Hosting.Linux;

namespace SimGraph.Hosting.Native;

/// <summary>A process of a native program.</summary>
internal sealed class NativeProcess(NativeProgram program, int id, DescriptorTable descriptors, string workingFolder)
{
    /// <summary>The user and group of all processes. Servers refuse to run as root.</summary>
    public const int User = 1000;

    /// <summary>The lowest number of a new simulated descriptor. Those from 3 to below it are real files that are only read.</summary>
    public const int FirstDescriptor = 64;

    public NativeProgram Program => program;

    /// <summary>The simulated process id.</summary>
    public int Id => id;

    public DescriptorTable Descriptors => descriptors;

    /// <summary>A full path.</summary>
    public string WorkingFolder { get; set; } = workingFolder;

    /// <summary>The real path of the executable file.</summary>
    public string Executable { get; set; } = "";

    public int Umask { get; set; } = 0b000_010_010;
}
