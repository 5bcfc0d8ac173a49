using SimGraph.Posix;
using SimGraph.Posix.Files;

namespace SimGraph.Simulation.Interception.Files;

/// <summary>What a simulated <c>SafeFileHandle</c> stands for.</summary>
internal sealed class OpenedFile(MachineProgram program, HostedFile file, string path)
{
    public MachineProgram Program => program;

    public HostedFile File => file;

    /// <summary>The path as the code has written it.</summary>
    public string Path => path;

    public FileOptions Options { get; set; }

    /// <summary>The memory in which the process has mapped the file; null if it has not.</summary>
    public FileMapping? Mapping => FileMapping.Of(file);

    /// <summary>Blocks until an operation on the file has ended.</summary>
    public long Run(Func<HostedFile, FileOperation> begin)
    {
        Mapping?.Store();
        long result = FileCalls.Run(begin(file), path);
        Mapping?.Load();
        return result;
    }
}
