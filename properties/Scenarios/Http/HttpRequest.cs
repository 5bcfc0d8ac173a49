using System.IO.Compression;
using System.Text;

namespace SimGraph.Properties.Http;

/// <summary>What a client sends.</summary>
/// <param name="Method">Such as GET.</param>
/// <param name="Target">Path and query.</param>
/// <param name="Body">Empty for none.</param>
internal sealed record HttpRequest(string Method, string Target, string Body = "")
{
    /// <summary>A header on each line.</summary>
    public string Headers { get; init; } = string.Empty;

    /// <summary>Empty for none; null for that of an ordinary client, if members need tokens.</summary>
    public string? Token { get; init; }

    /// <summary>When the client hangs up; null: as the plan says.</summary>
    public TimeSpan? Patience { get; init; }

    /// <summary>True when the client stops in the middle of the body, and waits for an answer all the same.</summary>
    public bool IsHalfSent { get; init; }

    public Encoding Encoding { get; init; } = Encoding.UTF8;

    /// <summary>True for a body in gzip.</summary>
    public bool IsCompressed { get; init; }

    public byte[] EncodeBody()
    {
        using var bytes = new MemoryStream();

        // Stored blocks, because the length of compressed ones may depend on the version of zlib.
        using (Stream target = IsCompressed ? new GZipStream(bytes, CompressionLevel.NoCompression) : bytes)
        {
            target.Write(Encoding.GetBytes(Body));
        }

        return bytes.ToArray();
    }
}
