using System.Text;
using System.Xml;
using SimGraph.Transfer.Importing;

namespace SimGraph.Transfer.GraphMl;

/// <summary>Moves forward through an XML file in linear time and bounded memory. Malformed XML causes an ImportException.</summary>
internal sealed class XmlCursor : IDisposable
{
    /// <summary>The maximum nesting depth of elements.</summary>
    public const int DepthMax = 128;

    /// <summary>The maximum number of attributes per element.</summary>
    public const int AttributesMax = 256;

    /// <summary>The maximum total length of distinct element, attribute and namespace names, all of which the parser retains.</summary>
    public const int NamesLengthMax = 256 * 1024;

    /// <summary>The maximum length of xml:lang, which the parser retains for each open element.</summary>
    public const int LanguageLengthMax = 1024;

    /// <summary>The maximum length of a value. The largest property value fits, even as JSON with every byte escaped.</summary>
    public const int ValueLengthMax = 1024 * 1024;

    /// <summary>The maximum size of one tag, comment or CDATA section, each of which the parser holds entirely in memory.</summary>
    public const int TokenBytesMax = 2 * 1024 * 1024;

    private readonly string _name;
    private readonly XmlReader _reader;
    private readonly char[] _chunk = new char[1024];
    private long _tokenStart;

    static XmlCursor() => Encoding.RegisterProvider(new StrictCodePages());

    public XmlCursor(string name, Utf8Stream stream)
    {
        _name = name;

        // Entities could expand a small file into a huge one, or refer to other files.
        XmlReaderSettings settings = new()
        {
            DtdProcessing = DtdProcessing.Ignore, XmlResolver = null, NameTable = new BoundedNames(this),
        };
        try
        {
            // A byte order mark overrides the declaration, which an editor does not update. XML does not allow U+FFFF.
            BoundedTokens bytes = new(this, stream);
            Encoding utf8 = Encoding.GetEncoding("utf-8", EncoderFallback.ExceptionFallback, new DecoderReplacementFallback("\uFFFF"));
            _reader = stream.HasMark ? XmlReader.Create(new StreamReader(bytes, utf8), settings) : XmlReader.Create(bytes, settings);
        }
        catch (XmlException exception)
        {
            throw Malformed(exception);
        }
    }

    /// <summary>The current line number, one-based.</summary>
    public long Line => Math.Max(1, ((IXmlLineInfo)_reader).LineNumber);

    /// <summary>The number of bytes that the parser has read.</summary>
    public long Position { get; private set; }

    /// <summary>The current node. Only the cursor moves the reader.</summary>
    public XmlReader Node => _reader;

    /// <summary>Whether the current node is text.</summary>
    public bool IsText =>
        _reader.NodeType is XmlNodeType.Text or XmlNodeType.CDATA or XmlNodeType.Whitespace or XmlNodeType.SignificantWhitespace;

    /// <summary>Moves to the next node, and returns false at the end of the file.</summary>
    public bool Read()
    {
        SkipText();
        try
        {
            _tokenStart = Position;
            if (!_reader.Read())
            {
                return false;
            }
        }
        catch (XmlException exception)
        {
            throw Malformed(exception);
        }

        return _reader.NodeType != XmlNodeType.Element ? true
            : _reader.Depth >= DepthMax ? throw Refused($"the depth of nested elements exceeds the limit of {DepthMax}")
            : _reader.AttributeCount > AttributesMax ? throw Refused($"an element exceeds the limit of {AttributesMax} attributes")
            : _reader.XmlLang.Length > LanguageLengthMax ? throw Refused($"xml:lang exceeds the limit of {LanguageLengthMax} characters")
            : true;
    }

    /// <summary>Visits the nodes within the current element, except those that the caller consumes, and stops at its end.</summary>
    public IEnumerable<XmlNodeType> Content()
    {
        if (_reader.IsEmptyElement)
        {
            yield break;
        }

        int depth = _reader.Depth;
        while (Read() && _reader.Depth > depth)
        {
            yield return _reader.NodeType;
        }
    }

    /// <summary>Moves to the end of the current element.</summary>
    public void Skip()
    {
        foreach (XmlNodeType _ in Content())
        {
            SkipText();
        }
    }

    /// <summary>Consumes the current node if it is text, and returns whether it contained more than white space.</summary>
    public bool SkipText()
    {
        bool hasText = false;
        while (IsText && ReadChunk() is { IsEmpty: false } chunk)
        {
            hasText |= !chunk.IsWhiteSpace();
        }

        return hasText;
    }

    /// <summary>Consumes the current text node and appends it to a value.</summary>
    public void AppendText(StringBuilder value)
    {
        while (ReadChunk() is { IsEmpty: false } chunk)
        {
            Append(value, chunk);
        }
    }

    /// <summary>Appends to a value, within <see cref="ValueLengthMax"/>.</summary>
    public void Append(StringBuilder value, ReadOnlySpan<char> text)
    {
        if (value.Append(text).Length > ValueLengthMax)
        {
            throw Refused($"a value exceeds the limit of {ValueLengthMax} characters");
        }
    }

    /// <summary>Visits the attributes of the current element, and then returns to the element.</summary>
    public IEnumerable<XmlReader> Attributes()
    {
        try
        {
            while (_reader.MoveToNextAttribute())
            {
                yield return _reader;
            }
        }
        finally
        {
            _reader.MoveToElement();
        }
    }

    /// <summary>Creates the exception that refuses the file at the current line.</summary>
    public ImportException Refused(string reason) => new(_name, Line, reason);

    public void Dispose() => _reader.Dispose();

    private ReadOnlySpan<char> ReadChunk()
    {
        try
        {
            _tokenStart = Position;
            return _chunk.AsSpan(0, _reader.ReadValueChunk(_chunk, 0, _chunk.Length));
        }
        catch (XmlException exception)
        {
            throw Malformed(exception);
        }
    }

    private ImportException Malformed(XmlException exception)
    {
        // Only its message shows that an error concerns the encoding.
        string[] signs = ["encoding", "Unicode", "0xFFFF"];
        string remedy = signs.Any(sign => exception.Message.Contains(sign, StringComparison.Ordinal))
            ? ": save the file as UTF-8, and name that encoding in <?xml ...?>" : string.Empty;
        return new(_name, Math.Max(1, exception.LineNumber), exception.Message.TrimEnd('.') + remedy, exception);
    }

    /// <summary>The encodings that a declaration may name. By default, they would replace an invalid byte with a question mark.</summary>
    private sealed class StrictCodePages : EncodingProvider
    {
        public override Encoding? GetEncoding(string name) =>
            CodePagesEncodingProvider.Instance.GetEncoding(name, EncoderFallback.ReplacementFallback, DecoderFallback.ExceptionFallback);

        public override Encoding? GetEncoding(int codepage)
        {
            var ascii = codepage == Encoding.ASCII.CodePage ? (Encoding)Encoding.ASCII.Clone() : null;
            ascii?.DecoderFallback = DecoderFallback.ExceptionFallback;
            return ascii;
        }
    }

    private sealed class BoundedTokens(XmlCursor cursor, Stream stream) : ForwardStream
    {
        public override int Read(Span<byte> buffer)
        {
            int read = cursor.Position - cursor._tokenStart <= TokenBytesMax
                ? stream.ReadAtLeast(buffer, buffer.Length, throwOnEndOfStream: false)
                : throw cursor.Refused($"a tag, comment or CDATA section exceeds the limit of {TokenBytesMax} bytes");
            cursor.Position += read;
            return read;
        }
    }

    private sealed class BoundedNames(XmlCursor cursor) : NameTable
    {
        private int _length;

        public override string Add(string key) => Get(key) ?? Counted(base.Add(key));

        public override string Add(char[] key, int start, int len) => Get(key, start, len) ?? Counted(base.Add(key, start, len));

        private string Counted(string name)
        {
            _length += name.Length;
            return _length <= NamesLengthMax
                ? name
                : throw cursor.Refused($"the distinct names of elements and attributes exceed the limit of {NamesLengthMax} characters");
        }
    }
}
