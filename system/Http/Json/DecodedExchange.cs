// Decompresses the body and converts it to UTF-8 without a byte order mark (Windows and PowerShell write one). Decoding happens first, so
// that the audit log records plain text and every limit counts the same bytes.

using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Runtime.InteropServices;
using System.Text;
using SimGraph.Storage.Budgets;

namespace SimGraph.Http.Json;

/// <summary>Wraps an exchange so that its body is plain UTF-8 text. Each form of the body is reserved before it is made.</summary>
internal sealed class DecodedExchange(IHttpExchange exchange, MemoryLease memory) : IHttpExchange
{
    private const int ChunkBytes = 16 * 1024;

    public string Method => exchange.Method;

    public string Target => exchange.Target;

    public string Client => exchange.Client;

    public CancellationToken Aborted => exchange.Aborted;

    public string? Header(string name) => exchange.Header(name);

    public ValueTask<ReadOnlyMemory<byte>> ReadBodyPartAsync(long offset, CancellationToken cancellationToken) =>
        exchange.ReadBodyPartAsync(offset, cancellationToken);

    public async ValueTask<ReadOnlyMemory<byte>?> ReadBodyAsync(int bytesMax, CancellationToken cancellationToken)
    {
        if (await ReceiveAsync(bytesMax, cancellationToken) is not { } body)
        {
            return null;
        }

        LeasedBuffer? previous = null;
        foreach (string encoding in DecompressedBody.EncodingsOf(exchange))
        {
            if (Decompress(body, encoding, bytesMax) is not { } plain)
            {
                return null;
            }

            previous?.Release();
            previous = plain;
            body = plain.WrittenMemory;
        }

        return WithoutMark(body);
    }

    public ValueTask BeginAsync(HttpHead head, CancellationToken cancellationToken) => exchange.BeginAsync(head, cancellationToken);

    public ValueTask WriteAsync(ReadOnlyMemory<byte> bytes, CancellationToken cancellationToken) =>
        exchange.WriteAsync(bytes, cancellationToken);

    public void Cut() => exchange.Cut();

    /// <summary>A body of known length is refused before it is sent; any other one is reserved as it arrives.</summary>
    private async ValueTask<ReadOnlyMemory<byte>?> ReceiveAsync(int bytesMax, CancellationToken cancellationToken)
    {
        if (long.TryParse(exchange.Header("Content-Length"), NumberStyles.None, CultureInfo.InvariantCulture, out long announced))
        {
            memory.Reserve(announced <= bytesMax ? announced : 0);
            return await exchange.ReadBodyAsync(bytesMax, cancellationToken);
        }

        var body = new LeasedBuffer(memory);
        while (await exchange.ReadBodyPartAsync(body.WrittenCount, cancellationToken) is { IsEmpty: false } part)
        {
            if ((long)body.WrittenCount + part.Length > bytesMax)
            {
                return null;
            }

            Append(body, part.Span);
        }

        return body.WrittenMemory;
    }

    /// <summary>Returns null if the result exceeds <paramref name="bytesMax"/>.</summary>
    [SuppressMessage("Performance", "CA1849", Justification = "Nothing waits: the stream is in memory.")]
    private LeasedBuffer? Decompress(ReadOnlyMemory<byte> body, string encoding, int bytesMax)
    {
        ArraySegment<byte> source = MemoryMarshal.TryGetArray(body, out ArraySegment<byte> array) ? array : body.ToArray();
        using var packed = new MemoryStream(source.Array!, source.Offset, source.Count, writable: false);
        using var plain = new DecompressedBody(packed, encoding);
        var target = new LeasedBuffer(memory);
        byte[] chunk = new byte[ChunkBytes];
        while (plain.Read(chunk) is > 0 and int read)
        {
            if (target.WrittenCount + read > bytesMax)
            {
                return null;
            }

            Append(target, chunk.AsSpan(0, read));
        }

        return target;
    }

    private static void Append(LeasedBuffer target, ReadOnlySpan<byte> bytes)
    {
        bytes.CopyTo(target.GetSpan(bytes.Length));
        target.Advance(bytes.Length);
    }

    private ReadOnlyMemory<byte> WithoutMark(ReadOnlyMemory<byte> body)
    {
        ReadOnlySpan<byte> bytes = body.Span;
        return bytes.StartsWith(Encoding.UTF8.Preamble) ? body[Encoding.UTF8.Preamble.Length..]
            : bytes.StartsWith(Encoding.Unicode.Preamble) ? ToUtf8(isBigEndian: false, bytes[2..])
            : bytes.StartsWith(Encoding.BigEndianUnicode.Preamble) ? ToUtf8(isBigEndian: true, bytes[2..])
            : body;
    }

    private byte[] ToUtf8(bool isBigEndian, ReadOnlySpan<byte> bytes)
    {
        // The string, and up to three bytes for each of its characters.
        memory.Reserve(bytes.Length + (3L * bytes.Length / 2));
        try
        {
            var strict = new UnicodeEncoding(isBigEndian, byteOrderMark: true, throwOnInvalidBytes: true);
            return Encoding.UTF8.GetBytes(strict.GetString(bytes));
        }
        catch (DecoderFallbackException)
        {
            throw HttpProblemException.BadRequest("the body is truncated, or not in UTF-16 as its byte order mark declares");
        }
    }
}
