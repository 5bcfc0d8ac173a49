// XmlReader supports code pages such as windows-1252 only after a process-wide registration, so the bytes are decoded here.

using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using SimGraph.Transfer.Importing;

namespace SimGraph.Transfer.GraphMl;

/// <summary>Decodes an XML file in the encoding of its byte order mark or declaration, or else as UTF-8.</summary>
internal sealed partial class XmlTextDecoder : TextReader
{
    /// <summary>The maximum length of one tag, comment or CDATA section, each of which the parser holds entirely in memory.</summary>
    public const int TokenLengthMax = 2 * 1024 * 1024;

    private const int BlockBytes = 4096;

    /// <summary>Replaces invalid bytes, so that their line is known. XML does not allow this character.</summary>
    private const string Invalid = "\uFFFF";

    private readonly string _name;
    private readonly Stream _stream;
    private readonly Encoding _encoding;
    private readonly Decoder _decoder;
    private readonly byte[] _bytes = new byte[BlockBytes];
    private readonly char[] _characters;
    private ReadOnlyMemory<char> _unread;
    private bool _isAtEnd;
    private long _line = 1;
    private long _tokenStart;

    /// <exception cref="ImportException">The encoding is unknown.</exception>
    public XmlTextDecoder(string name, Stream stream)
    {
        (_name, _stream) = (name, stream);
        ReadOnlySpan<byte> head = ReadBlock();
        string encoding = EncodingOf(head);
        _encoding = Find(encoding) ?? Find(encoding.Replace('_', '-')) ?? Find(encoding.Replace("-", "", StringComparison.Ordinal))
            ?? throw new ImportException(name, 1, $"the encoding '{encoding}' is not supported: save the file as UTF-8");
        _decoder = _encoding.GetDecoder();
        _characters = new char[_encoding.GetMaxCharCount(BlockBytes)];
        Decode(head.StartsWith(_encoding.Preamble) ? head[_encoding.Preamble.Length..] : head);
    }

    /// <summary>The number of characters that have been read.</summary>
    public long Position { get; private set; }

    [GeneratedRegex("""^<\?xml\s[^>]*?encoding\s*=\s*["']([^"'>]+)["']""")]
    private static partial Regex Declaration { get; }

    /// <summary>Starts counting toward <see cref="TokenLengthMax"/> again.</summary>
    public void BeginToken() => _tokenStart = Position;

    public override int Read(char[] buffer, int index, int count)
    {
        if (Position - _tokenStart > TokenLengthMax)
        {
            throw new ImportException(_name, _line, $"a tag, comment or CDATA section exceeds the limit of {TokenLengthMax} characters");
        }

        // The parser scans an incomplete token again after each call, so short reads would take quadratic time.
        int read = 0;
        while (read < count && !(_unread.IsEmpty && _isAtEnd))
        {
            if (_unread.IsEmpty)
            {
                Decode(ReadBlock());
            }

            int length = Math.Min(count - read, _unread.Length);
            _unread.Span[..length].CopyTo(buffer.AsSpan(index + read));
            _unread = _unread[length..];
            read += length;
        }

        Position += read;
        return read;
    }

    private static string EncodingOf(ReadOnlySpan<byte> head) => head switch
    {
        [0xFF, 0xFE, 0, 0, ..] or [(byte)'<', 0, 0, 0, ..] => "utf-32",
        [0, 0, 0xFE, 0xFF, ..] or [0, 0, 0, (byte)'<', ..] => "utf-32BE",
        [0xFF, 0xFE, ..] or [(byte)'<', 0, ..] => "utf-16",
        [0xFE, 0xFF, ..] or [0, (byte)'<', ..] => "utf-16BE",

        // A declaration of UTF-16 that is readable as single bytes is wrong: the file was converted after it was written.
        _ => Declaration.Match(Encoding.Latin1.GetString(head)).Groups[1] is { Success: true, Value: var declared }
            && !declared.StartsWith("utf-16", StringComparison.OrdinalIgnoreCase)
            && !declared.Equals("utf8", StringComparison.OrdinalIgnoreCase) ? declared : "utf-8",
    };

    private static Encoding? Find(string name)
    {
        DecoderReplacementFallback invalid = new(Invalid);
        EncodingProvider pages = CodePagesEncodingProvider.Instance;
        try
        {
            return name.StartsWith("cp", StringComparison.OrdinalIgnoreCase)
                && ushort.TryParse(name.AsSpan(2), NumberStyles.None, CultureInfo.InvariantCulture, out ushort page) && page > 0
                ? pages.GetEncoding(page, EncoderFallback.ExceptionFallback, invalid)
                : pages.GetEncoding(name, EncoderFallback.ExceptionFallback, invalid)
                    ?? Encoding.GetEncoding(name, EncoderFallback.ExceptionFallback, invalid);
        }
        catch (Exception exception) when (exception is ArgumentException or NotSupportedException)
        {
            return null;
        }
    }

    private ReadOnlySpan<byte> ReadBlock()
    {
        int read = _stream.ReadAtLeast(_bytes, BlockBytes, throwOnEndOfStream: false);
        _isAtEnd = read < BlockBytes;
        return _bytes.AsSpan(0, read);
    }

    private void Decode(ReadOnlySpan<byte> bytes)
    {
        _unread = _characters.AsMemory(0, _decoder.GetChars(bytes, _characters, flush: _isAtEnd));
        int invalid = _unread.Span.IndexOf(Invalid[0]);
        _line += (invalid < 0 ? _unread : _unread[..invalid]).Span.Count('\n');
        if (invalid >= 0)
        {
            throw new ImportException(
                _name, _line, $"the text is not in {_encoding.WebName}: save the file as UTF-8, or name its encoding in <?xml ...?>");
        }
    }
}
