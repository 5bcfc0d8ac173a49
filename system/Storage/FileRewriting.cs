using SimGraph.Runtime.Disk;

namespace SimGraph.Storage;

/// <summary>Reads file contents in full, or fails, so that they can be written again.</summary>
internal static class FileRewriting
{
    private const int CopyBytes = 256 << 10;

    /// <summary>
    /// Rewrites a range byte for byte. The data read may exist only in the page cache, and after a failed flush a later one proves nothing:
    /// the next flush covers only bytes that are written again.
    /// </summary>
    /// <exception cref="DiskException">The disk failed, or the file shrank during the call.</exception>
    public static async Task WriteAgainAsync(IFile file, long from, long to, CancellationToken cancellationToken)
    {
        byte[] copy = new byte[Math.Min(CopyBytes, to - from)];
        while (from < to)
        {
            Memory<byte> part = copy.AsMemory(0, (int)Math.Min(copy.Length, to - from));
            int count = await file.ReadAsync(from, part, cancellationToken);
            Require(count, file, to);
            await file.WriteAsync(from, part[..count], cancellationToken);
            from += count;
        }
    }

    /// <summary>Reads the first bytes of a file.</summary>
    /// <exception cref="DiskException">The disk failed, or the file shrank during the call.</exception>
    public static async Task<byte[]> ReadHeadAsync(IFile file, long bytes, CancellationToken cancellationToken)
    {
        byte[] head = new byte[bytes];
        for (int read = 0; read < head.Length;)
        {
            int count = await file.ReadAsync(read, head.AsMemory(read), cancellationToken);
            Require(count, file, bytes);
            read += count;
        }

        return head;
    }

    private static void Require(int count, IFile file, long bytes)
    {
        if (count == 0)
        {
            throw new DiskException(DiskError.InputOutput, file.Path, $"the file became shorter than {bytes} bytes while it was opened");
        }
    }
}
