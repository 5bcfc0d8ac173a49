using System.Text;

namespace SimGraph.Transfer.Json;

/// <summary>A text as UTF-8 that ends with a line feed. Editors omit that one, and Windows PowerShell saves output as UTF-16.</summary>
internal sealed class Utf8LinesStream : ForwardStream
{
    private const byte LineFeed = (byte)'\n';
    private readonly Stream _text;
    private ReadOnlyMemory<byte> _peeked;
    private byte _last = LineFeed;

    /// <param name="source">Disposed with it.</param>
    public Utf8LinesStream(Stream source)
    {
        byte[] mark = new byte[2];
        int read = source.ReadAtLeast(mark, mark.Length, throwOnEndOfStream: false);
        Encoding? utf16 = mark switch { [0xFF, 0xFE] => Encoding.Unicode, [0xFE, 0xFF] => Encoding.BigEndianUnicode, _ => null };
        _text = utf16 is null ? source : Encoding.CreateTranscodingStream(source, utf16, Encoding.UTF8);
        _peeked = mark.AsMemory(0, utf16 is null ? read : 0);
    }

    public override int Read(Span<byte> buffer)
    {
        int read = Math.Min(buffer.Length, _peeked.Length);
        _peeked.Span[..read].CopyTo(buffer);
        _peeked = _peeked[read..];
        read += _text.Read(buffer[read..]);
        if (read == 0 && !buffer.IsEmpty && _last != LineFeed)
        {
            buffer[read++] = LineFeed;
        }

        _last = read > 0 ? buffer[read - 1] : _last;
        return read;
    }

    protected override void Dispose(bool disposing)
    {
        _text.Dispose();
        base.Dispose(disposing);
    }
}
