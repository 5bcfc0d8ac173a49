namespace SimGraph.Runtime.Disk;

/// <summary>
/// An open file with positional reads and writes. Concurrent calls are allowed; concurrent overlapping writes are applied in either order.
/// Disposal is idempotent and does not flush.
/// </summary>
public interface IFile : IAsyncDisposable
{
    /// <summary>The path it was opened with.</summary>
    string Path { get; }

    /// <summary>The current length in bytes.</summary>
    long Length { get; }

    /// <summary>
    /// Reads up to <paramref name="buffer"/>.Length bytes at the offset. Returns fewer only at the end of the file, and 0 past the end.
    /// </summary>
    /// <exception cref="DiskException">The device failed to read.</exception>
    ValueTask<int> ReadAsync(long offset, Memory<byte> buffer, CancellationToken cancellationToken);

    /// <summary>
    /// Writes all bytes at the offset, growing the file; a gap reads as zeros. Not durable before <see cref="FlushAsync"/>.
    /// </summary>
    /// <exception cref="DiskException">The device is full or failed: any part may have been written.</exception>
    ValueTask WriteAsync(long offset, ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken);

    /// <summary>
    /// Makes everything written so far durable (fsync), including the length. After a failure any part of it may be lost even though later
    /// reads still show it, and a later flush that succeeds proves nothing: treat the file as poisoned.
    /// </summary>
    /// <exception cref="DiskException">The flush failed.</exception>
    ValueTask FlushAsync(CancellationToken cancellationToken);

    /// <summary>
    /// Equivalent to <see cref="WriteAsync"/> followed by <see cref="FlushAsync"/>. A real disk does both on one thread, which avoids most
    /// of the software overhead of a single durable write. May block the calling thread.
    /// </summary>
    /// <exception cref="DiskException">The write or the flush failed: any part may have been written, and what is durable is
    /// unknown.</exception>
    async ValueTask WriteDurablyAsync(long offset, ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken)
    {
        await WriteAsync(offset, buffer, cancellationToken);
        await FlushAsync(cancellationToken);
    }

    /// <summary>Truncates the file or extends it with zeros. Not durable before <see cref="FlushAsync"/>.</summary>
    ValueTask SetLengthAsync(long length, CancellationToken cancellationToken);
}
