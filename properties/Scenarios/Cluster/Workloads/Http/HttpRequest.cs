using System.IO.Compression;
using System.Text;

namespace SimGraph.Properties.Cluster.Workloads.Http;

/// <summary>A request that a client sends.</summary>
/// <param name="Method">The method, such as GET.</param>
/// <param name="Target">Path and query.</param>
/// <param name="Body">The body; empty for none.</param>
internal sealed record HttpRequest(string Method, string Target, string Body = "")
{
    /// <summary>The headers, one per line.</summary>
    public string Headers { get; init; } = string.Empty;

    /// <summary>The bearer token. Empty for none; null for the client's ordinary token, if members require tokens.</summary>
    public string? Token { get; init; }

    /// <summary>The time after which the client disconnects; null to follow the plan.</summary>
    public TimeSpan? Patience { get; init; }

    /// <summary>True when the client stops in the middle of the body but still waits for a response.</summary>
    public bool IsHalfSent { get; init; }

    public Encoding Encoding { get; init; } = Encoding.UTF8;

    /// <summary>How many times the body is encoded with gzip. A proxy may compress what the client has already compressed.</summary>
    public int Compressions { get; init; }

    /// <summary>The bytes that are missing at the end of the encoded body, although the request is complete.</summary>
    public int MissingBytes { get; init; }

    /// <summary>The last segment of the path.</summary>
    public string Route => RouteOf(Target);

    public static string RouteOf(string target) => target.Split('?')[0].Split('/')[^1];

    public byte[] EncodeBody() =>
        Enumerable.Range(0, Compressions).Aggregate(Encoding.GetBytes(Body), static (body, _) => Compress(body))[..^MissingBytes];

    private static byte[] Compress(byte[] body)
    {
        using var bytes = new MemoryStream();

        // Uses stored blocks, because the length of compressed blocks may depend on the zlib version.
        using (var gzip = new GZipStream(bytes, CompressionLevel.NoCompression))
        {
            gzip.Write(body);
        }

        return bytes.ToArray();
    }
}
