using SimGraph.Hosting.Linux;
using SimGraph.Hosting.Linux.Files;
using SimGraph.Hosting.Native.Files;
using SimGraph.Simulation.Disk;

namespace SimGraph.Hosting.Native.Processes;

/// <summary>Finds and recognizes the files that a native process can execute.</summary>
internal static class ExecutableFile
{
    /// <summary>As much as Linux reads to recognize a file.</summary>
    public const int HeadBytes = 256;

    /// <summary>Whether a file begins like an ELF program for x64.</summary>
    public static bool IsProgram(ReadOnlySpan<byte> head) =>
        head.Length > 20 && head.StartsWith("\u007FELF\u0002"u8) && head[16..20] is [2 or 3, 0, 0x3E, 0];

    /// <summary>Returns an errno, or 0 with the first bytes and the real path, which is null for a simulated file.</summary>
    public static int Find(NativeProcess process, string path, out string? real, out byte[] head)
    {
        const int Executable = 0b001_001_001;
        (real, head) = (null, []);
        NativeFiles files = NativeFiles.Of(process.Program);
        Target target = NativeFiles.Resolve(process, path, followsLast: true);
        if (target.Error != 0 || files.StatusOf(target) is not { } status)
        {
            return target.Error != 0 ? target.Error : ErrorNumber.NoSuchFile;
        }

        if (status.Type != NodeStatus.Regular || (status.Mode & Executable) == 0)
        {
            return ErrorNumber.AccessDenied;
        }

        var simulated = files.NodeOf(target) as DiskInode;
        RealFile? file = simulated is null && files.Lower.Find(target.Place)?.Real is not null ? new(target.Place, status) : null;
        Span<byte> bytes = stackalloc byte[HeadBytes];
        int count = simulated?.Visible.Read(0, bytes) ?? file?.Read(0, bytes) ?? -1;
        (real, head) = (file?.RealPath, bytes[..Math.Max(count, 0)].ToArray());
        return count < 0 ? ErrorNumber.AccessDenied : 0;
    }
}
