// The CSV and XML parsers read synchronously (their asynchronous methods continue on the thread pool), but the disk is asynchronous. The
// caller therefore reads ahead between elements, by more than the longest element, so the parser never has to wait.

using SimGraph.Runtime.Disk;
using SimGraph.Storage.Graph;
using SimGraph.Transfer.Importing;

namespace SimGraph.Transfer.Spooling;

/// <summary>A range of a temporary file as a stream that never blocks. Disposal frees its buffers; it can be rewound after that.</summary>
internal sealed class SpoolReader(string name, IFile file, long start, long end) : ForwardStream
{
    /// <summary>The size of one disk read.</summary>
    public const int BlockBytes = 64 * 1024;

    private const int BlocksMax = (JsonLineReader.LineBytesMax / BlockBytes) + 2;

    private readonly Queue<byte[]> _blocks = new();
    private ReadOnlyMemory<byte> _current;
    private long _loaded;
    private long _line;

    public override long Length => end - start;

    /// <summary>True once a read has hit the end of the range.</summary>
    public bool WasReadPastEnd { get; private set; }

    /// <summary>Rewinds to the start and reads ahead.</summary>
    public ValueTask RewindAsync(CancellationToken cancellation)
    {
        _blocks.Clear();
        (_current, _loaded, _line) = (default, 0, 1);
        return ReadAheadAsync(cancellation);
    }

    /// <summary>Refills the buffer to replace the consumed blocks.</summary>
    public async ValueTask ReadAheadAsync(CancellationToken cancellation)
    {
        while (_blocks.Count < BlocksMax && _loaded < Length)
        {
            byte[] block = new byte[Math.Min(BlockBytes, Length - _loaded)];
            if (await file.ReadAsync(start + _loaded, block, cancellation) != block.Length)
            {
                throw new ImportException(name, _line, "its temporary file was truncated");
            }

            _loaded += block.Length;
            _blocks.Enqueue(block);
        }
    }

    public override int Read(Span<byte> buffer)
    {
        if (_current.IsEmpty)
        {
            if (!_blocks.TryDequeue(out byte[]? block))
            {
                WasReadPastEnd = _loaded == Length;
                return WasReadPastEnd
                    ? 0
                    : throw new ImportException(name, _line, $"no node or edge ends within {JsonLineReader.LineBytesMax} bytes");
            }

            _current = block;
        }

        ReadOnlySpan<byte> bytes = _current.Span[..Math.Min(buffer.Length, _current.Length)];
        bytes.CopyTo(buffer);
        _line += bytes.Count((byte)'\n');
        _current = _current[bytes.Length..];
        return bytes.Length;
    }

    protected override void Dispose(bool disposing)
    {
        _blocks.Clear();
        base.Dispose(disposing);
    }
}
