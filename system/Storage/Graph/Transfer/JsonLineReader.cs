namespace SimGraph.Storage.Graph;

/// <summary>Splits a stream into lines of bounded length. Not thread-safe.</summary>
internal sealed class JsonLineReader(Stream source)
{
    /// <summary>
    /// A node has at most 1 MiB of properties. JSON needs at most six bytes per byte of text, and somewhat more for a small number.
    /// </summary>
    public const int LineBytesMax = 16 * 1024 * 1024;

    private const int BufferBytes = 64 * 1024;
    private const byte LineFeed = (byte)'\n';

    private byte[] _buffer = new byte[BufferBytes];
    private int _start;
    private int _end;
    private int _searched;
    private bool _hasEnded;

    /// <summary>Number of the line that was read last.</summary>
    public long Line { get; private set; }

    /// <summary>Returns the next line without its newline, valid until the next call; null at the end of the stream.</summary>
    /// <exception cref="GraphImportException">The line is too long, or the last line has no newline.</exception>
    public async ValueTask<ReadOnlyMemory<byte>?> ReadAsync(CancellationToken cancellation)
    {
        Begin();
        ReadOnlyMemory<byte>? line;
        while (!TryTake(out line))
        {
            MakeRoom();
            Filled(await source.ReadAsync(_buffer.AsMemory(_end), cancellation));
        }

        return line;
    }

    /// <summary>The blocking variant of <see cref="ReadAsync"/>.</summary>
    /// <exception cref="GraphImportException">The line is too long, or the last line has no newline.</exception>
    public ReadOnlyMemory<byte>? Read()
    {
        Begin();
        ReadOnlyMemory<byte>? line;
        while (!TryTake(out line))
        {
            MakeRoom();
            Filled(source.Read(_buffer.AsSpan(_end)));
        }

        return line;
    }

    private void Begin()
    {
        Line++;
        _searched = 0;
    }

    /// <summary>Takes the next line if it is completely buffered; yields null at the end of the stream.</summary>
    private bool TryTake(out ReadOnlyMemory<byte>? line)
    {
        line = null;
        int at = _buffer.AsSpan(_start + _searched, _end - _start - _searched).IndexOf(LineFeed);
        if (at >= 0)
        {
            line = _buffer.AsMemory(_start, _searched + at);
            _start += _searched + at + 1;
            return true;
        }

        _searched = _end - _start;
        return _hasEnded && (_searched == 0 ? true : throw new GraphImportException(Line, "the file ends within the line"));
    }

    private void MakeRoom()
    {
        if (_end - _start > LineBytesMax)
        {
            throw new GraphImportException(Line, $"the line has more than {LineBytesMax} bytes");
        }

        if (_start > 0)
        {
            _buffer.AsSpan(_start, _end - _start).CopyTo(_buffer);
            _end -= _start;
            _start = 0;
        }

        if (_end == _buffer.Length)
        {
            Array.Resize(ref _buffer, _buffer.Length * 2);
        }
    }

    private void Filled(int read)
    {
        _end += read;
        _hasEnded = read == 0;
    }
}
