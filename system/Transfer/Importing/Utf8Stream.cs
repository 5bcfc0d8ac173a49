using System.Text;

namespace SimGraph.Transfer.Importing;

/// <summary>
/// A text file as UTF-8 without a byte order mark, ending with a line feed. Editors omit the last line feed, and Windows PowerShell saves
/// output as UTF-16.
/// </summary>
internal sealed class Utf8Stream : ForwardStream
{
    private const byte LineFeed = (byte)'\n';
    private const int MarkBytesMax = 4;

    private readonly string _name;
    private readonly Stream _text;
    private ReadOnlyMemory<byte> _peeked;
    private byte _last = LineFeed;
    private long _line = 1;

    public Utf8Stream(ImportFile file)
    {
        _name = file.Name;
        Stream source = file.Open();
        byte[] start = new byte[MarkBytesMax];
        start = start[..source.ReadAtLeast(start, start.Length, throwOnEndOfStream: false)];
        Encoding encoding = start switch
        {
            [0xFF, 0xFE, 0, 0] or [0, 0, 0xFE, 0xFF] =>
                new UTF32Encoding(start[0] == 0, byteOrderMark: true, throwOnInvalidCharacters: true),
            [0xFF, 0xFE, ..] or [0xFE, 0xFF, ..] => new UnicodeEncoding(start[0] == 0xFE, byteOrderMark: true, throwOnInvalidBytes: true),
            _ => Encoding.UTF8,
        };
        int mark = start.AsSpan().StartsWith(encoding.Preamble) ? encoding.Preamble.Length : 0;
        HasMark = mark > 0;
        Stream rest = new PrefixedStream(start.AsMemory(mark), source, isWide: encoding is not UTF8Encoding);
        _text = encoding is UTF8Encoding ? rest : Encoding.CreateTranscodingStream(rest, encoding, Encoding.UTF8);
    }

    /// <summary>Whether the file has a byte order mark. Otherwise its bytes are passed on as they are.</summary>
    public bool HasMark { get; }

    /// <summary>Returns the beginning of the text without consuming it. Call it once, before reading.</summary>
    public ReadOnlyMemory<byte> Peek(int bytesMax)
    {
        byte[] head = [];
        int length = 0;
        while (length == head.Length && length < bytesMax)
        {
            Array.Resize(ref head, Math.Min(bytesMax, Math.Max(1024, 4 * length)));
            length += this.ReadAtLeast(head.AsSpan(length), head.Length - length, throwOnEndOfStream: false);
        }

        return _peeked = head.AsMemory(0, length);
    }

    /// <summary>Consumes bytes that <see cref="Peek"/> returned.</summary>
    public void Skip(int bytes) => _peeked = _peeked[bytes..];

    public override int Read(Span<byte> buffer)
    {
        if (!_peeked.IsEmpty)
        {
            return Take(ref _peeked, buffer);
        }

        int read = ReadText(buffer);
        if (read == 0 && !buffer.IsEmpty && _last != LineFeed)
        {
            buffer[read++] = LineFeed;
        }

        _last = read > 0 ? buffer[read - 1] : _last;
        _line += buffer[..read].Count(LineFeed);
        return read;
    }

    protected override void Dispose(bool disposing)
    {
        _text.Dispose();
        base.Dispose(disposing);
    }

    private static int Take(ref ReadOnlyMemory<byte> bytes, Span<byte> buffer)
    {
        int count = Math.Min(buffer.Length, bytes.Length);
        bytes.Span[..count].CopyTo(buffer);
        bytes = bytes[count..];
        return count;
    }

    private int ReadText(Span<byte> buffer)
    {
        try
        {
            return _text.Read(buffer);
        }
        catch (DecoderFallbackException exception)
        {
            throw new ImportException(_name, _line, "the text does not match its byte order mark: save it as UTF-8", exception);
        }
    }

    private sealed class PrefixedStream(ReadOnlyMemory<byte> prefix, Stream rest, bool isWide) : ForwardStream
    {
        private ReadOnlyMemory<byte> _prefix = prefix;
        private byte[] _tail = [];

        public override int Read(Span<byte> buffer)
        {
            int read = _prefix.IsEmpty ? rest.Read(buffer) : Take(ref _prefix, buffer);
            if (isWide)
            {
                // A line that a program has appended in UTF-8 may be valid UTF-16, but then its line feed ends another character.
                _tail = [.. _tail.Concat(buffer[Math.Max(0, read - 3)..read].ToArray()).TakeLast(3)];
                if (read == 0 && !buffer.IsEmpty && _tail is [not (0 or LineFeed), not 0, LineFeed])
                {
                    throw new DecoderFallbackException();
                }
            }

            return read;
        }

        protected override void Dispose(bool disposing)
        {
            rest.Dispose();
            base.Dispose(disposing);
        }
    }
}
