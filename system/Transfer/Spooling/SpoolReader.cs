// The CSV and XML parsers read synchronously (their asynchronous methods continue on the thread pool), but the disk is asynchronous. The
// caller therefore reads ahead between elements, by more than the longest element, so the parser never has to wait.

using SimGraph.Runtime.Disk;
using SimGraph.Storage.Graph;
using SimGraph.Transfer.Importing;

namespace SimGraph.Transfer.Spooling;

/// <summary>A range of a temporary file as a stream that never blocks. Disposal frees its buffers; it can be rewound after that.</summary>
internal sealed class SpoolReader(string name, IFile file, long start, long end, ImportMemory memory) : ForwardStream
{
    /// <summary>The size of one disk read.</summary>
    public const int BlockBytes = 64 * 1024;

    private const int BlocksMax = (JsonLineReader.LineBytesMax / BlockBytes) + 2;

    // What a parser needs for an element: buffers for its text, and a token or a cell for each separator.
    private const int ParsedBytesPerByte = 4;
    private const int ParsedBytesPerSeparator = 48;

    private readonly Queue<byte[]> _blocks = new();
    private ReadOnlyMemory<byte> _current;
    private long _loaded;
    private long _line;
    private long _elementBytes;

    public ImportMemory Memory => memory;

    public override long Length => end - start;

    /// <summary>Rewinds to the start and reads ahead.</summary>
    public ValueTask RewindAsync(CancellationToken cancellation)
    {
        memory.Blocks.Raise(2 * Math.Min(Length, (long)BlocksMax * BlockBytes));
        _blocks.Clear();
        (_current, _loaded, _line) = (default, 0, 1);
        return ReadAheadAsync(cancellation);
    }

    /// <summary>Refills the buffer to replace the consumed blocks.</summary>
    public async ValueTask ReadAheadAsync(CancellationToken cancellation)
    {
        _elementBytes = 0;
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
                return _loaded == Length
                    ? 0
                    : throw new ImportException(name, _line, $"no node or edge ends within {JsonLineReader.LineBytesMax} bytes");
            }

            _current = block;
        }

        ReadOnlySpan<byte> bytes = _current.Span[..Math.Min(buffer.Length, _current.Length)];
        int separators = bytes.Count((byte)',') + bytes.Count((byte)';') + bytes.Count((byte)'\t') + bytes.Count((byte)'|');
        _elementBytes += ((long)ParsedBytesPerByte * bytes.Length) + ((long)ParsedBytesPerSeparator * separators);
        memory.Element.Raise(_elementBytes);
        bytes.CopyTo(buffer);
        _line += bytes.Count((byte)'\n');
        _current = _current[bytes.Length..];
        return bytes.Length;
    }

    protected override void Dispose(bool disposing)
    {
        _blocks.Clear();
        _current = default;
        base.Dispose(disposing);
    }
}
