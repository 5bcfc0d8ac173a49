using System.IO.Compression;
using System.Text;
using Xunit;

namespace SimGraph.Tests.Http;

public sealed class DamagedBodyTests
{
    public static TheoryData<string, CompressionLevel> Encodings => new MatrixTheoryData<string, CompressionLevel>(
        ["gzip", "deflate", "br"], [CompressionLevel.NoCompression, CompressionLevel.Optimal]);

    [Theory]
    [MemberData(nameof(Encodings))]
    public void Only_the_whole_body_is_accepted(string encoding, CompressionLevel level) => HttpLab.Run(1, async lab =>
    {
        string node = (await lab.CreateAsync(1, 1, "account"))[0];
        foreach ((string method, string target, string text, int status) in (ValueTuple<string, string, string, int>[])
            [("PUT", $"/nodes/{node}/properties/balance", "1234567890", 204), ("POST", "/import?format=csv", "n\n1\n2\n34", 200)])
        {
            byte[] whole = Compress(encoding, level, text);
            byte[][] damaged =
            [
                .. Enumerable.Range(0, whole.Length).Select(length => whole[..length]),
                [.. whole, 0], [.. whole, whole[0]], [.. whole, .. whole[..^1]],
            ];
            foreach (byte[] body in damaged)
            {
                MemoryExchange refused = await SendAsync(lab, method, target, encoding, body);
                Assert.Equal((body.Length, 400), (body.Length, refused.Status));
                Assert.Contains("truncated", refused.Text, StringComparison.Ordinal);
            }

            Assert.Equal(status, (await SendAsync(lab, method, target, encoding, whole)).Status);
        }

        Assert.Contains("1234567890", (await lab.AskAsync(1, "GET", $"/nodes/{node}")).Text, StringComparison.Ordinal);
        Assert.Equal("{\"nodes\":4}\n", (await lab.AskAsync(1, "GET", "/count")).Text);
    });

    [Theory]
    [InlineData("gzip")]
    [InlineData("deflate")]
    public void A_changed_byte_is_refused(string encoding) => HttpLab.Run(1, async lab =>
    {
        byte[] body = Compress(encoding, CompressionLevel.NoCompression, """{"properties":{"n":7}}""");
        body[body.AsSpan().IndexOf(":7"u8) + 1]++;
        Assert.Equal(400, (await SendAsync(lab, "POST", "/nodes", encoding, body)).Status);
    });

    [Fact]
    public void All_members_of_a_gzip_body_are_read() => HttpLab.Run(1, async lab =>
    {
        byte[] body = [.. Compress("gzip", CompressionLevel.Optimal, "{"), .. Compress("gzip", CompressionLevel.Optimal, "}")];
        Assert.Equal(201, (await SendAsync(lab, "POST", "/nodes", "gzip", body)).Status);
    });

    [Fact]
    public void Half_a_surrogate_pair_in_UTF_16_is_refused() => HttpLab.Run(1, async lab =>
    {
        byte[] body = [.. Encoding.Unicode.Preamble, .. Encoding.Unicode.GetBytes("""{"labels":["?"]}""")];
        body[Array.IndexOf(body, (byte)'?') + 1] = 0xD8;
        Assert.Equal(400, (await SendAsync(lab, "POST", "/nodes", "identity", body)).Status);
    });

    private static async Task<MemoryExchange> SendAsync(HttpLab lab, string method, string target, string encoding, byte[] body)
    {
        var exchange = new MemoryExchange(method, target) { Body = body };
        exchange.Headers["Content-Encoding"] = encoding;
        await lab.Services[0].ServeAsync(exchange);
        return exchange;
    }

    private static byte[] Compress(string encoding, CompressionLevel level, string text)
    {
        using var packed = new MemoryStream();
        using (Stream plain = encoding switch
        {
            "gzip" => new GZipStream(packed, level),
            "deflate" => new ZLibStream(packed, level),
            _ => new BrotliStream(packed, level),
        })
        {
            plain.Write(Encoding.UTF8.GetBytes(text));
        }

        return packed.ToArray();
    }
}
