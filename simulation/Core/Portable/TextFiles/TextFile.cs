// The one reader of the text files that people write, save and join: histories, baselines, Compose files, files of variables and so on.
//
// It reads line by line, because a history can be large and come from a pipe. Each line may begin with a byte order mark or change the
// encoding, as after `cat a b`. It never guesses a legacy code page, and never replaces a byte: only the format knows whether a byte
// belongs to a comment or to a value, so InvalidBytes preserves it. LookAlikes names invisible characters that cause a syntax error.

using System.Text;

namespace SimGraph.Simulation.TextFiles;

/// <summary>Reads UTF-8, UTF-16 and UTF-32, with LF, CRLF or CR as line breaks.</summary>
internal sealed class TextFile
{
    private const int BlockBytes = 16 << 10;
    private const int LineBytesMax = 256 << 20;

    private readonly Stream _stream;
    private byte[] _buffer = new byte[BlockBytes];
    private int _start;
    private int _end;
    private bool _isExhausted;
    private int _number;
    private Encoding _encoding = TextEncodings.Utf8;
    private byte[] _feed = [(byte)'\n'];
    private byte[] _return = [(byte)'\r'];

    private TextFile(Stream stream) => _stream = stream;

    private ReadOnlySpan<byte> Unread => _buffer.AsSpan(_start.._end);

    private string EncodingName => _encoding.WebName.ToUpperInvariant();

    /// <summary>Reads the lines as they are needed. The caller owns the stream.</summary>
    /// <exception cref="TextFileException">A line is not text.</exception>
    public static IEnumerable<TextLine> Lines(Stream stream)
    {
        var file = new TextFile(stream);
        while (file.ReadLine() is { } line)
        {
            yield return line;
        }
    }

    /// <inheritdoc cref="Lines(Stream)"/>
    public static IEnumerable<TextLine> Lines(string path)
    {
#pragma warning disable RS0030 // The user's input is on the real disk, and no simulated code reads it.
        using FileStream stream = File.OpenRead(path);
#pragma warning restore RS0030
        foreach (TextLine line in Lines(stream))
        {
            yield return line;
        }
    }

    /// <summary>Returns the text with line feeds as line breaks.</summary>
    public static string Join(IEnumerable<TextLine> lines) =>
        string.Concat(lines.Select(static line => line.Style.LineBreak.Length == 0 ? line.Text : $"{line.Text}\n"));

    /// <summary>Returns the text of a file that must not have <see cref="InvalidBytes"/> anywhere.</summary>
    /// <exception cref="TextFileException">A line is not text.</exception>
    public static string ReadValid(string path) => Join(Lines(path).Select(static line =>
        InvalidBytes.ProblemOf(line.Text) is { } problem ? throw new TextFileException(line.Number, problem) : line));

    private TextLine? ReadLine()
    {
        _number++;
        bool hasMark = ChooseEncoding();
        if (Unread.IsEmpty)
        {
            return null;
        }

        int length = MeasureLine();
        string text = Decode(Unread[..length]);
        _start += length;
        bool hasReturn = TryTake(_return);
        bool hasFeed = TryTake(_feed);
        string lineBreak = (hasReturn, hasFeed) switch
        {
            (true, true) => "\r\n",
            (true, false) => "\r",
            (false, true) => "\n",
            _ => string.Empty,
        };
        return new TextLine(_number, text, new TextStyle(_encoding, hasMark, lineBreak));
    }

    /// <summary>Returns whether the line has a byte order mark. It has several if an empty file was among those that were joined.</summary>
    private bool ChooseEncoding()
    {
        Encoding? marked = null;
        while (TextEncodings.OfMark(Peek(TextEncodings.SampleBytes)) is { } found)
        {
            marked = found;
            _start += found.Preamble.Length;
        }

        Encoding encoding = marked ?? TextEncodings.Recognize(Peek(TextEncodings.SampleBytes), _encoding);

        // In UTF-16, the bytes of a few Japanese or Chinese characters are also ASCII. Only the end of such a line shows its encoding.
        bool seemsToBecomeUtf8 = marked is null && encoding == TextEncodings.Utf8 && _encoding != TextEncodings.Utf8;
        if (seemsToBecomeUtf8 && FindByteOfBreak(from: 0) is >= 0 and var end && IsInBreak(end))
        {
            return false;
        }

        if (encoding != _encoding)
        {
            (_encoding, _feed, _return) = (encoding, encoding.GetBytes("\n"), encoding.GetBytes("\r"));
        }

        return marked is not null;
    }

    /// <summary>Reads until the buffer has the whole line, and returns its bytes without the line break.</summary>
    private int MeasureLine()
    {
        for (int found = FindByteOfBreak(from: 0); found >= 0; found = FindByteOfBreak(from: found + 1))
        {
            if (IsInBreak(found))
            {
                return found - (found % _feed.Length);
            }

            // Otherwise all further lines in UTF-8 would become Chinese characters of this one, which may be a comment.
            if (found >= TextEncodings.SampleBytes && TextEncodings.IsPlainUtf8(Unread[(found - TextEncodings.SampleBytes)..found]))
            {
                throw new TextFileException(_number, $"this line begins in {EncodingName} and continues in UTF-8; save the file as UTF-8");
            }
        }

        return Unread.Length;
    }

    /// <summary>Reads until the next byte 0x0A or 0x0D, and returns its index among the unread bytes; -1 at the end of the file.</summary>
    private int FindByteOfBreak(int from)
    {
        do
        {
            int found = Unread[from..].IndexOfAny((byte)'\n', (byte)'\r');
            if (found >= 0)
            {
                return from + found;
            }

            from = Unread.Length;
        }
        while (Fill());

        return -1;
    }

    /// <summary>Whether an unread byte belongs to a line break. In UTF-16 and UTF-32, 0x0A may be a part of another character.</summary>
    private bool IsInBreak(int index)
    {
        int start = index - (index % _feed.Length);
        ReadOnlySpan<byte> character = Peek(start + _feed.Length)[start..];
        return character.SequenceEqual(_feed) || character.SequenceEqual(_return);
    }

    private string Decode(ReadOnlySpan<byte> bytes)
    {
        string text;
        try
        {
            text = _encoding == TextEncodings.Utf8 ? InvalidBytes.Decode(bytes) : _encoding.GetString(bytes);
        }
        catch (DecoderFallbackException)
        {
            throw new TextFileException(_number, $"this line is not text in {EncodingName}: a character is invalid or cut off");
        }

        if (text.Contains('\0', StringComparison.Ordinal))
        {
            throw new TextFileException(
                _number, $"this line is not text in {EncodingName}: it has the byte 0x00; the file is binary, damaged or in two encodings");
        }

        return text;
    }

    private bool TryTake(byte[] character)
    {
        bool isNext = Peek(character.Length).SequenceEqual(character);
        _start += isNext ? character.Length : 0;
        return isNext;
    }

    /// <summary>Returns the next bytes without consuming them; fewer only at the end of the file.</summary>
    private ReadOnlySpan<byte> Peek(int count)
    {
        while (Unread.Length < count)
        {
            if (!Fill())
            {
                return Unread;
            }
        }

        return Unread[..count];
    }

    /// <summary>Returns false at the end of the file.</summary>
    private bool Fill()
    {
        if (_isExhausted)
        {
            return false;
        }

        if (_end == _buffer.Length)
        {
            int kept = Unread.Length;
            if (kept >= LineBytesMax)
            {
                throw new TextFileException(_number, $"this line is longer than {LineBytesMax >> 20} MiB");
            }

            byte[] target = kept > _buffer.Length / 2 ? new byte[Math.Min(2 * _buffer.Length, LineBytesMax)] : _buffer;
            Unread.CopyTo(target);
            (_buffer, _start, _end) = (target, 0, kept);
        }

        int count = _stream.Read(_buffer.AsSpan(_end));
        _end += count;
        _isExhausted = count == 0;
        return !_isExhausted;
    }
}
