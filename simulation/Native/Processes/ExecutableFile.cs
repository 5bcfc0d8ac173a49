using SimGraph.Hosting.Linux;
using SimGraph.Hosting.Linux.Files;
using SimGraph.Hosting.Native.Files;
using SimGraph.Hosting.Native.Tracing;
using SimGraph.Simulation.Disk;

namespace SimGraph.Hosting.Native.Processes;

/// <summary>A file that a native process may execute.</summary>
/// <param name="Path">Its full path, without symbolic links.</param>
/// <param name="Head">Its first bytes.</param>
/// <param name="Simulated">Its content if it is on the simulated disk; null for a real file.</param>
internal sealed record ExecutableFile(string Path, byte[] Head, SparseBytes? Simulated)
{
    /// <summary>As much as Linux reads to recognize a file.</summary>
    public const int HeadBytes = 256;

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
        int count = simulated?.Read(0, head)
            ?? (files.Lower.Find(target.Place) is { Real: not null } real ? ((RealFile)real.Open!()).Read(0, head) : -1);
        error = count < 0 ? ErrorNumber.AccessDenied : 0;
        return count < 0 ? null : new ExecutableFile(MachineFiles.Decode($"/{target.Place}"), head[..count], simulated);
    }

    /// <summary>Makes the real call. The arguments are the addresses of two lists in the thread's memory.</summary>
    public long Execute(NativeThread thread, long arguments, long variables)
    {
        const int ClosesOnExec = 0x80000;
        if (Simulated is null)
        {
            string real = thread.Process.Program.Files.Lower.RealPathOf(MachineFiles.PathOf(Path))!;
            return thread.Substitute("execve", thread.Stage(real), arguments, variables);
        }

        var copy = new SharedMemory();
        try
        {
            if (Simulated.Length > int.MaxValue || !copy.TryResize(Simulated.Length))
            {
                return -ErrorNumber.NoMemory;
            }

            // The path of the copy contains the id of the simulator's process, which must not reach the program's stack.
            Simulated.Read(0, copy.Slice(0, (int)Simulated.Length));
            long file = RealKernel.Require(thread.Inject("open", thread.Stage(copy.Path), ClosesOnExec), "opening the copy of a program");
            long result = thread.Inject("execveat", file, thread.Stage(string.Empty), arguments, variables, NativeFiles.EmptyPath);
            _ = result < 0 ? thread.Inject("close", file) : 0;
            return result;
        }
        finally
        {
            copy.Close();
        }
    }
}
