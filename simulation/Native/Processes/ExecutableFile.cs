using SimGraph.Hosting.Linux;
using SimGraph.Hosting.Native.Tracing;

namespace SimGraph.Hosting.Native.Processes;

/// <summary>Finds and recognizes the files that a native process can execute.</summary>
internal static class ExecutableFile
{
    /// <summary>As much as Linux reads to recognize a file.</summary>
    public const int HeadBytes = 256;

    /// <summary>Whether a file begins like an ELF program for x64.</summary>
    public static bool IsProgram(ReadOnlySpan<byte> head) =>
        head.Length > 20 && head.StartsWith("\u007FELF\u0002"u8) && head[16..20] is [2 or 3, 0, 0x3E, 0];

    /// <summary>Returns an errno, or 0 with the real path and the first bytes.</summary>
    public static unsafe int Find(NativeProcess process, string path, out string real, out byte[] head)
    {
        const int MayExecute = 1, NonBlockingAndClosesOnExec = 0x80800;
        real = path == "/proc/self/exe" ? process.Executable : Path.Combine(process.WorkingFolder, path);
        head = [];
        long file = path.Length == 0 ? -ErrorNumber.NoSuchFile : RealKernel.Call(RealKernel.Access, real, MayExecute);
        if (file < 0 || (file = RealKernel.Call(RealKernel.Open, real, NonBlockingAndClosesOnExec)) < 0)
        {
            return (int)-file;
        }

        byte* bytes = stackalloc byte[HeadBytes];
        long count = RealKernel.Call(RealKernel.Read, file, (long)bytes, HeadBytes);
        _ = RealKernel.Call(RealKernel.Close, file);
        head = new Span<byte>(bytes, (int)Math.Max(count, 0)).ToArray();
        return count < 0 ? ErrorNumber.AccessDenied : 0;
    }
}
