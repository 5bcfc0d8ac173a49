using SimGraph.Hosting.Native.Files;
using SimGraph.Hosting.Native.Tracing;
using SimGraph.Posix;
using SimGraph.Posix.Files;
using SimGraph.Simulation.Disk;

namespace SimGraph.Hosting.Native.Processes;

/// <summary>A file that a native process may execute.</summary>
/// <param name="Path">Its full path, without symbolic links.</param>
/// <param name="Status">Its attributes.</param>
/// <param name="Simulated">Its content if it is on the simulated disk.</param>
/// <param name="Real">The file if it is not.</param>
internal sealed record ExecutableFile(string Path, NodeStatus Status, SparseBytes? Simulated, RealFile? Real)
{
    /// <summary>As much as Linux reads to recognize a file.</summary>
    public const int HeadBytes = 256;

    /// <summary>Its first bytes.</summary>
    public byte[] Head { get; private init; } = [];

    /// <summary>Whether a file begins like an ELF program for x64.</summary>
    public static bool IsProgram(ReadOnlySpan<byte> head) =>
        head.Length > 20 && head.StartsWith("\u007FELF\u0002"u8) && head[16..20] is [2 or 3, 0, 0x3E, 0];

    /// <summary>Returns null and an errno if the path does not lead to an executable file.</summary>
    public static ExecutableFile? Find(NativeProcess process, string path, out int error)
    {
        const int MayExecute = 0b001_001_001;
        var files = NativeFiles.Of(process.Program);
        Target target = NativeFiles.Resolve(process, path, followsLast: true);
        error = target.Error != 0 ? target.Error : files.StatusOf(target) switch
        {
            null => ErrorNumber.NoSuchFile,
            { Type: NodeStatus.Regular, Mode: var mode } when (mode & MayExecute) != 0 => 0,
            _ => ErrorNumber.AccessDenied,
        };
        if (error != 0)
        {
            return null;
        }

        byte[] head = new byte[HeadBytes];
        SparseBytes? simulated = (files.NodeOf(target) as DiskInode)?.Visible;
        var file = new ExecutableFile(
            MachineFiles.Decode($"/{target.Place}"), files.StatusOf(target)!.Value, simulated,
            simulated is null ? files.Lower.OpenReal(target.Place) : null);
        int count = file.Read(0, head);
        error = count < 0 ? ErrorNumber.AccessDenied : 0;
        return count < 0 ? null : file with { Head = head[..count] };
    }

    /// <summary>Returns a count, or a negative number.</summary>
    public int Read(long offset, Span<byte> bytes) =>
        (ulong)offset > (ulong)Status.Length ? 0 : Simulated?.Read(offset, bytes) ?? Real?.Read(offset, bytes) ?? -1;

    /// <summary>Makes the real call. The arguments are the addresses of two lists in the thread's memory.</summary>
    public long Execute(NativeThread thread, long arguments, long variables)
    {
        if (Real is not null && thread.Process.Program.Command.Image is null)
        {
            return thread.Substitute("execve", thread.Stage(Real.RealPath), arguments, variables);
        }

        long file = OpenIn(thread);
        long result = thread.Inject("execveat", file, thread.Stage(string.Empty), arguments, variables, NativeFiles.EmptyPath);
        _ = result < 0 ? thread.Inject("close", file) : 0;
        return result;
    }

    /// <summary>Gives a thread a real descriptor for the content.</summary>
    public long OpenIn(NativeThread thread)
    {
        if (Simulated is null)
        {
            return Open(Real!.RealPath);
        }

        var copy = new SharedMemory();
        try
        {
            if (Simulated.Length > int.MaxValue || !copy.TryResize(Simulated.Length))
            {
                throw new TracingException($"there is not enough memory to execute {Path}");
            }

            Simulated.Read(0, copy.Slice(0, (int)Simulated.Length));
            return Open(copy.Path);
        }
        finally
        {
            copy.Close();
        }

        long Open(string real) =>
            RealKernel.Require(thread.Inject("open", thread.Stage(real), OpenFlags.CloseOnExecute), $"opening {Path}");
    }
}
