// Writes a backup file: a header, then records, each with a checksum over its length and its bytes. Records are buffered and written in
// large batches. A manifest only ever covers flushed bytes, so anything that a failing disk leaves after them is not part of a backup.

using System.Buffers.Binary;
using System.IO.Hashing;
using SimGraph.Replication.Wire;
using SimGraph.Runtime.Disk;

namespace SimGraph.Replication.Backup.Files;

/// <summary>Writes a backup file. Not thread-safe, and unusable after a failure.</summary>
internal sealed class BackupFileWriter : IAsyncDisposable
{
    /// <summary>Size of a record's header.</summary>
    public const int RecordHeadBytes = 2 * sizeof(uint);

    public const int DefaultBufferBytes = 256 * 1024;

    private readonly IFile _file;
    private readonly XxHash3 _hash = new();
    private readonly int _bufferBytes;
    private byte[] _buffer;
    private int _buffered;
    private long _written;

    private BackupFileWriter(IFile file, int bufferBytes)
    {
        _file = file;
        _bufferBytes = bufferBytes;
        _buffer = new byte[bufferBytes];
    }

    /// <summary>Bytes so far, flushed or not.</summary>
    public long Length => _written + _buffered;

    /// <summary>Hash of all bytes so far.</summary>
    public ulong Hash => _hash.GetCurrentHashAsUInt64();

    /// <summary>Creates the file, replacing any leftover of an interrupted attempt.</summary>
    /// <exception cref="DiskException">The disk failed.</exception>
    public static async Task<BackupFileWriter> CreateAsync(
        BackupFolder folder, string path, BackupFileHeader header, CancellationToken cancellationToken)
    {
        await folder.Disk.DeleteAsync(path, cancellationToken);
        IFile file = await folder.Disk.OpenAsync(path, FileOpenMode.CreateNew, cancellationToken);
        var writer = new BackupFileWriter(file, folder.BufferBytes);
        header.Encode().CopyTo(writer.Reserve(BackupFileHeader.Bytes));
        writer.Commit(BackupFileHeader.Bytes);
        return writer;
    }

    /// <summary>Appends a record.</summary>
    /// <param name="head">The first part of the record's content.</param>
    /// <param name="body">The rest of the record's content.</param>
    /// <param name="cancellationToken">Cancelling leaves the writer unusable.</param>
    /// <exception cref="DiskException">The disk failed.</exception>
    public async ValueTask AppendAsync(ReadOnlyMemory<byte> head, ReadOnlyMemory<byte> body, CancellationToken cancellationToken)
    {
        Add(head.Span, body.Span);
        if (_buffered >= _bufferBytes)
        {
            await _file.WriteAsync(_written, _buffer.AsMemory(0, _buffered), cancellationToken);
            Drain();
        }
    }

    /// <summary>Makes all bytes so far durable. <see cref="BackupFolder"/> flushes the directory entry.</summary>
    /// <exception cref="DiskException">The disk failed; it is unknown which bytes are durable.</exception>
    public async Task FlushAsync(CancellationToken cancellationToken)
    {
        await _file.WriteDurablyAsync(_written, _buffer.AsMemory(0, _buffered), cancellationToken);
        Drain();
    }

    public async ValueTask DisposeAsync() => await _file.DisposeAsync();

    private void Add(ReadOnlySpan<byte> head, ReadOnlySpan<byte> body)
    {
        int length = head.Length + body.Length;
        Span<byte> record = Reserve(RecordHeadBytes + length);
        BinaryPrimitives.WriteInt32LittleEndian(record[sizeof(uint)..], length);
        head.CopyTo(record[RecordHeadBytes..]);
        body.CopyTo(record[(RecordHeadBytes + head.Length)..]);
        BinaryPrimitives.WriteUInt32LittleEndian(record, FrameFormat.Checksum(record[sizeof(uint)..]));
        Commit(record.Length);
    }

    private Span<byte> Reserve(int count)
    {
        if (_buffer.Length - _buffered < count)
        {
            Array.Resize(ref _buffer, checked(_buffered + count + _bufferBytes));
        }

        return _buffer.AsSpan(_buffered, count);
    }

    private void Commit(int count)
    {
        _hash.Append(_buffer.AsSpan(_buffered, count));
        _buffered += count;
    }

    private void Drain()
    {
        _written += _buffered;
        _buffered = 0;
    }
}
