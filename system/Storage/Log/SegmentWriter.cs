// The segment that is being appended to. Batches overwrite zeros that were written in advance: ext4 and similar file systems then flush
// only the data, whereas a growing or sparse file forces a journal commit for each batch. Every byte is therefore written twice, but the
// zeros are written for many batches at once, and bandwidth is cheaper than a commit. A very large batch is written without preallocation,
// and so is every batch when the disk has no room for the zeros.

using System.Runtime.CompilerServices;
using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Pooling;

namespace SimGraph.Storage.Log;

/// <summary>
/// Appends to one segment. One caller at a time. After any failure it is unknown what is durable, so the writer must not be used again.
/// </summary>
internal sealed class SegmentWriter : IAsyncDisposable
{
    private const int BatchesAhead = 16;
    private const int AheadBytesMax = 4 << 20;
    private static readonly ReadOnlyMemory<byte> Zeros = new byte[64 << 10];
    private readonly IFile _file;
    private readonly SegmentHeader _header;
    private readonly long _segmentBytesMax;
    private int _preallocatedBytes;
    private long _fileBytes;

    private SegmentWriter(IFile file, WriteAheadLogOptions options, SegmentHeader header, long length, long fileBytes)
    {
        _file = file;
        _segmentBytesMax = options.SegmentBytesMax;
        _preallocatedBytes = header.Flags.HasFlag(SegmentFlags.Preallocated) ? options.PreallocatedBytes : 0;
        _fileBytes = fileBytes;
        _header = header;
        Length = length;
        Seed = RecordHeader.SeedOf(header.Sequence);
    }

    public uint Version => _header.Version;

    public ulong Sequence => _header.Sequence;

    /// <summary>Seed of the records' checksums.</summary>
    public uint Seed { get; }

    /// <summary>Where the next batch begins.</summary>
    public long Length { get; private set; }

    /// <summary>Where the last batch begins; 0 while the segment holds only its head.</summary>
    public long LastBatchStart { get; private set; }

    public bool HasBatches => LastBatchStart > 0;

    public string Path => _file.Path;

    /// <summary>
    /// Takes over a file that recovery found intact and made durable, and that has only zeros, if anything, after its last record.
    /// </summary>
    public static SegmentWriter Resume(IFile file, WriteAheadLogOptions options, SegmentScan scan, long fileBytes) =>
        new(file, options, scan.Header, scan.GoodBytes, fileBytes) { LastBatchStart = scan.LastBatchStart };

    /// <summary>Creates a segment with the given head. Its content and name are durable when the call returns.</summary>
    public static async Task<SegmentWriter> CreateAsync(
        IDisk disk, WriteAheadLogOptions options, ulong sequence, ReadOnlyMemory<byte> head, CancellationToken cancellationToken)
    {
        string path = DiskPath.Join(options.Directory, SegmentName.Of(sequence));
        SegmentWriter segment = await WriteHeadAsync(disk, options, path, sequence, head, cancellationToken);
        try
        {
            await disk.FlushDirectoryAsync(options.Directory, cancellationToken);
            return segment;
        }
        catch
        {
            await segment.DisposeAsync();
            throw;
        }
    }

    /// <summary>
    /// Atomically replaces a segment that holds only its head with a new file. Its content and name are durable when the call returns.
    /// </summary>
    public static async Task<SegmentWriter> RenewAsync(
        IDisk disk, WriteAheadLogOptions options, ulong sequence, ReadOnlyMemory<byte> head, CancellationToken cancellationToken)
    {
        string path = DiskPath.Join(options.Directory, SegmentName.Of(sequence));
        string temporary = DiskPath.Join(options.Directory, SegmentName.Temporary);
        if (await disk.ExistsAsync(temporary, cancellationToken))
        {
            await disk.DeleteAsync(temporary, cancellationToken);
        }

        SegmentWriter written = await WriteHeadAsync(disk, options, temporary, sequence, head, cancellationToken);
        await written.DisposeAsync();
        await disk.RenameAsync(temporary, path, cancellationToken);
        await disk.FlushDirectoryAsync(options.Directory, cancellationToken);
        IFile file = await disk.OpenAsync(path, FileOpenMode.Existing, cancellationToken);
        return new SegmentWriter(file, options, written._header, head.Length, written._fileBytes)
        {
            _preallocatedBytes = written._preallocatedBytes,
        };
    }

    /// <summary>Writes a batch that was encoded for offset <see cref="Length"/> and makes it durable.</summary>
    [AsyncMethodBuilder(typeof(PooledBuilder))]
    public async ValueTask AppendAsync(ReadOnlyMemory<byte> batch)
    {
        Invariant.Check(!batch.IsEmpty, "a batch that is written has records");
        long end = Length + batch.Length;
        if (end > _fileBytes)
        {
            _fileBytes = end;
            long ahead = Math.Max(_preallocatedBytes, (long)batch.Length * BatchesAhead);
            if (_preallocatedBytes > 0 && ahead <= AheadBytesMax)
            {
                await PreallocateAsync(end, ahead, Uninterrupted.Token);
            }
        }

        try
        {
            await _file.WriteDurablyAsync(Length, batch, Uninterrupted.Token);
        }
        catch (DiskException exception) when (exception.Error == DiskError.Full)
        {
            await RemoveFailedBatchAsync();
            throw;
        }

        LastBatchStart = Length;
        Length = end;
    }

    /// <summary>Durably truncates the preallocated space, because the next segment records this segment's length.</summary>
    public async Task SealAsync()
    {
        if (_fileBytes > Length)
        {
            await _file.SetLengthAsync(Length, Uninterrupted.Token);
            await _file.FlushAsync(Uninterrupted.Token);
            _fileBytes = Length;
        }
    }

    public async ValueTask DisposeAsync() => await _file.DisposeAsync();

    /// <summary>Creates a file that holds a segment's head. The content is durable, but the name is not yet.</summary>
    private static async Task<SegmentWriter> WriteHeadAsync(
        IDisk disk, WriteAheadLogOptions options, string path, ulong sequence, ReadOnlyMemory<byte> head,
        CancellationToken cancellationToken)
    {
        Invariant.Check(
            SegmentHeader.TryRead(head.Span, out SegmentHeader header) && header.Sequence == sequence, "a head names its segment");
        IFile file = await disk.OpenAsync(path, FileOpenMode.CreateNew, cancellationToken);
        try
        {
            var segment = new SegmentWriter(file, options, header, head.Length, head.Length);
            await file.WriteAsync(0, head, cancellationToken);
            await segment.PreallocateAsync(head.Length, segment._preallocatedBytes, cancellationToken);
            await file.FlushAsync(cancellationToken);
            return segment;
        }
        catch
        {
            await file.DisposeAsync();
            throw;
        }
    }

    /// <summary>
    /// Removes a partly written batch, which was never acknowledged. The next start could not tell it from damage, and
    /// the node's vote would be uncertain (see <see cref="TailCut"/>).
    /// </summary>
    private async Task RemoveFailedBatchAsync()
    {
        try
        {
            await _file.SetLengthAsync(Length, Uninterrupted.Token);
            await _file.FlushAsync(Uninterrupted.Token);
        }
        catch (DiskException)
        {
            // The caller reports the first failure, and the next start cuts the tail.
        }
    }

    private async ValueTask PreallocateAsync(long from, long bytes, CancellationToken cancellationToken)
    {
        long to = Math.Min(from + bytes, _segmentBytesMax);
        try
        {
            while (from < to)
            {
                ReadOnlyMemory<byte> part = Zeros[..(int)Math.Min(Zeros.Length, to - from)];

                // Set before the call, because even a failed write may have extended the file.
                _fileBytes = from + part.Length;
                await _file.WriteAsync(from, part, cancellationToken);
                from = _fileBytes;
            }
        }
        catch (DiskException exception) when (exception.Error == DiskError.Full)
        {
            // The zeros are optional. The batch's own write will fail if there is no room for it.
            _preallocatedBytes = 0;
        }
    }
}
