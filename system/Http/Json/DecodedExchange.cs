// Decompresses the body and converts it to UTF-8 without a byte order mark (Windows and PowerShell write one). Decoding happens first, so
// that the audit log records plain text and every limit counts the same bytes.

using System.Diagnostics.CodeAnalysis;
using System.IO.Compression;
using System.Text;

namespace SimGraph.Http.Json;

/// <summary>Wraps an exchange so that its body is plain UTF-8 text.</summary>
internal sealed class DecodedExchange(IHttpExchange exchange) : IHttpExchange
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
        if (await exchange.ReadBodyAsync(bytesMax, cancellationToken) is not { } body)
        {
            return null;
        }

        string[] encodings = EncodingsOf(exchange);
        for (int i = encodings.Length - 1; i >= 0; i--)
        {
            if (Decompress(body, encodings[i], bytesMax) is not { } plain)
            {
                return null;
            }

            body = plain;
        }

        return WithoutMark(body);
    }

    public ValueTask BeginAsync(HttpHead head, CancellationToken cancellationToken) => exchange.BeginAsync(head, cancellationToken);

    public ValueTask WriteAsync(ReadOnlyMemory<byte> bytes, CancellationToken cancellationToken) =>
        exchange.WriteAsync(bytes, cancellationToken);

    public void Cut() => exchange.Cut();

    /// <summary>The encodings of a body, in the order in which they were applied.</summary>
    public static string[] EncodingsOf(IHttpExchange exchange) => (exchange.Header("Content-Encoding") ?? string.Empty)
        .Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);

    /// <summary>A stream that undoes one encoding.</summary>
    public static Stream Decompressor(Stream packed, string encoding) => encoding.ToUpperInvariant() switch
    {
        "IDENTITY" => packed,
        "GZIP" or "X-GZIP" => new GZipStream(packed, CompressionMode.Decompress),
        "DEFLATE" => new ZLibStream(packed, CompressionMode.Decompress),
        "BR" => new BrotliStream(packed, CompressionMode.Decompress),
        _ => throw new HttpProblemException(
            415, "unknown-encoding",
            $"Content-Encoding: {encoding} is not supported; use gzip, deflate, br or no encoding"),
    };

    /// <summary>Returns null if the result exceeds <paramref name="bytesMax"/>.</summary>
    [SuppressMessage("Performance", "CA1849", Justification = "Nothing waits: the stream is in memory.")]
    private static ReadOnlyMemory<byte>? Decompress(ReadOnlyMemory<byte> body, string encoding, int bytesMax)
    {
        using var packed = new MemoryStream(body.ToArray());
        using Stream plain = Decompressor(packed, encoding);
        using var target = new MemoryStream();
        byte[] chunk = new byte[ChunkBytes];
        try
        {
            int read;
            while ((read = plain.Read(chunk)) > 0)
            {
                if (target.Length + read > bytesMax)
                {
                    return null;
                }

                target.Write(chunk, 0, read);
            }
        }
        catch (Exception exception) when (exception is InvalidDataException or InvalidOperationException)
        {
            throw HttpProblemException.BadRequest(
                $"the body is truncated, or not {encoding} as Content-Encoding declares: {exception.Message}");
        }

        return target.ToArray();
    }

    private static ReadOnlyMemory<byte> WithoutMark(ReadOnlyMemory<byte> body)
    {
        ReadOnlySpan<byte> bytes = body.Span;
        return bytes.StartsWith(Encoding.UTF8.Preamble) ? body[Encoding.UTF8.Preamble.Length..]
            : bytes.StartsWith(Encoding.Unicode.Preamble) ? Encoding.UTF8.GetBytes(Encoding.Unicode.GetString(bytes[2..]))
            : bytes.StartsWith(Encoding.BigEndianUnicode.Preamble)
            ? Encoding.UTF8.GetBytes(Encoding.BigEndianUnicode.GetString(bytes[2..]))
            : body;
    }
}
