using System.Security.Cryptography;
using SimGraph.Posix;
using SimGraph.Posix.Files;
using SimGraph.Simulation.Disk;

namespace SimGraph.Simulation.Interception.Files;

/// <summary>What a simulated <c>SafeFileHandle</c> stands for: a file or folder of the disk, a file of the kernel, or a pipe.</summary>
internal sealed class OpenedFile(MachineProgram program, HostedFile file, string path)
{
    public MachineProgram Program => program;

    public HostedFile File => file;

    /// <summary>The path as the code has written it.</summary>
    public string Path => path;

    public FileOptions Options { get; set; }

    /// <summary>The content of a file of /proc at the time of its opening; null for other files.</summary>
    public byte[]? Text { get; init; }

    public PipeEnd? Pipe { get; init; }

    public bool IsDevice => file.Inode is null && MemoryDevices.Places.Contains(file.Path);

    public NodeStatus? Status =>
        file.Inode is { } inode ? FileOverlay.StatusOf(inode, file.Path) : Pipe?.Status ?? PathCalls.StatusAt(file.Path);

    /// <summary>The memory in which the file is mapped; null if it is not.</summary>
    public FileMapping? Mapping => InterceptedRun.Current.Part<FileMappings>().Find(file.Inode);

    /// <summary>Blocks until an operation on the file has ended.</summary>
    public long Run(Func<HostedFile, FileOperation> begin)
    {
        FileCalls.Check(Mapping?.Store() ?? 0, path);
        long result = FileCalls.Wait(begin(file), Pipe is null ? FileCalls.Disk : "a pipe");
        Mapping?.Load();
        return result >= 0 ? result : throw FileCalls.ExceptionOf((int)-result, path);
    }

    /// <summary>Returns how much of a buffer a read may fill.</summary>
    public int Fitting(long offset, int length) => file.Inode is null ? length : (int)Math.Clamp(file.Length - offset, 0, length);

    public FileOperation Read(long offset, Memory<byte> target)
    {
        if (!file.IsReadable || (Text is null && !IsDevice))
        {
            return Pipe?.Read(target) ?? FileCalls.Overlay.Read(file, offset, target);
        }

        ReadOnlySpan<byte> rest = Text.AsSpan((int)Math.Min(offset, Text?.Length ?? 0));
        rest = rest[..Math.Min(rest.Length, target.Length)];
        rest.CopyTo(target.Span);
        return new(IsDevice ? MemoryDevices.Read(file.Path, target.Span, RandomNumberGenerator.Fill) : rest.Length, Work: null);
    }

    public FileOperation Write(long offset, ReadOnlyMemory<byte> bytes) => bytes.IsEmpty ? default
        : IsDevice && file.IsWritable ? new(MemoryDevices.Write(file.Path, bytes.Length), Work: null)
        : Pipe?.Write(bytes) ?? FileCalls.Overlay.Write(file, offset, bytes, mayBeShort: false);

    /// <summary>Returns an errno, or 0. A pipe has no place on the disk, and keeps its attributes.</summary>
    public int ChangeAttributes(Action<DiskNode> change)
    {
        string place = (file.Inode is null ? null : MachineFiles.CurrentPathOf(program.Machine, file)) ?? file.Path;
        return Pipe is not null ? 0 : FileCalls.Overlay.ChangeAttributes(FileCalls.Overlay.NodeOf(file), place, change);
    }
}
