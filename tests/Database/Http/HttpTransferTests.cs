using System.IO.Compression;
using System.Text;
using Xunit;

namespace SimGraph.Tests.Http;

public sealed class HttpTransferTests
{
    private const string Import = "/import?format=csv&label=item";

    [Fact, Slow]
    public void A_compressed_body_longer_than_the_read_ahead_is_imported_once_and_audited() => HttpLab.Run(1, async lab =>
    {
        string filler = new('x', 500_000);
        byte[] body = Compress("gzip", $"n:int,:IGNORE\n{string.Concat(Enumerable.Range(0, 40).Select(n => $"{n},{filler}\n"))}");
        foreach (bool isRepeated in (bool[])[false, true])
        {
            var upload = new MemoryExchange("POST", Import) { Body = body, Headers = { ["Content-Encoding"] = "gzip" } };
            await lab.Services[0].ServeAsync(upload);
            Assert.Equal(isRepeated, upload.Json.GetProperty("repeated").GetBoolean());
        }

        MemoryExchange export = await lab.AskAsync(1, "GET", "/export?format=csv&of=nodes");
        Assert.Equal(Enumerable.Range(0, 40).Select(static n => $"{n}"), export.Lines[1..].Select(static row => row.Trim().Split(',')[2]));
        MemoryExchange audit = await lab.AskAsync(1, "GET", "/audit");
        Assert.Equal(4, audit.Lines.Count(line => line.Contains($"\"request-bytes\":\"{body.Length}\"", StringComparison.Ordinal)));
        using var listing = new CancellationTokenSource();
        Assert.Empty(await lab.Platforms[0].Disk.ListAsync("uploads", listing.Token));
    });

    [Theory]
    [InlineData("n:int\n1\nx\n", "text/csv", 422, "body, line 3: property 'n'")]
    [InlineData("n\n1\n2\n3\n", "text/csv", 422, "body, line 4: the ids of this many nodes")]
    [InlineData("n\nmore than the limit of bytes\n", "text/csv", 413, "more than 20 bytes")]
    [InlineData("--b\r\n\r\nn\n1\n", "multipart/form-data; boundary=b", 400, "ends before its last boundary")]
    public void A_refused_upload_changes_nothing(string body, string type, int status, string detail) => HttpLab.Run(
        1,
        async lab =>
        {
            var upload = new MemoryExchange("POST", Import, body) { Headers = { ["Content-Type"] = type } };
            await lab.Services[0].ServeAsync(upload);

            Assert.Equal(status, upload.Status);
            Assert.Contains(detail, upload.Text, StringComparison.Ordinal);
            Assert.Equal("{\"nodes\":0}\n", (await lab.AskAsync(1, "GET", "/count")).Text);
        },
        static options => options with { ImportBytesMax = 20, ImportIdBytesMax = 200 });

    [Fact]
    public void An_import_shows_its_progress_and_continues_on_another_node_after_a_stop() => HttpLab.Run(
        3,
        async lab =>
        {
            string body = $"n\n{string.Join('\n', Enumerable.Range(0, 200))}";
            Task<MemoryExchange> first = lab.AskAsync(1, "POST", Import, body);
            await lab.UntilAsync(() => lab.Nodes[0].Graph!.NodeCount > 10);
            Assert.Contains("\"total\":200", (await lab.AskAsync(1, "GET", "/imports")).Text, StringComparison.Ordinal);
            Assert.Equal("busy", (await lab.AskAsync(1, "POST", Import, body)).Code);

            await lab.Services[0].StopAsync();

            Assert.Equal("unfinished", (await first).Code);
            Assert.Equal(200, (await lab.AskAsync(2, "POST", Import, body)).Status);
            Assert.Equal("{\"nodes\":200}\n", (await lab.AskAsync(2, "GET", "/count?label=item")).Text);
        },
        static options => options with { ImportsMax = 1, ImportBatchSize = 1, DrainLimit = TimeSpan.FromMilliseconds(1) });

    [Fact]
    public void Concurrent_imports_with_a_key_add_each_element_once() => HttpLab.Run(3, async lab =>
    {
        const string Keyed = $"{Import}&key=item=id";
        foreach (string[] bodies in (string[][])[["id\n1\n2\n", "id:int\n2\n1\n"], ["from,to\n1,2\n", "source,target\n1,2\n"]])
        {
            Task<MemoryExchange>[] both = [lab.AskAsync(1, "POST", Keyed, bodies[0]), lab.AskAsync(2, "POST", Keyed, bodies[1])];
            Assert.Equal((200, 200), ((await both[0]).Status, (await both[1]).Status));
        }

        Assert.Contains("\"nodes\":2,\"edges\":1,", (await lab.AskAsync(3, "GET", "/export")).Lines[0], StringComparison.Ordinal);
        Assert.StartsWith(
            """{"nodes":2,"edges":0,"added":{"nodes":1,"edges":0},"matched":{"nodes":1,"edges":0},""",
            (await lab.AskAsync(3, "POST", Keyed, "id\n2\n3\n")).Text, StringComparison.Ordinal);
        Assert.Equal(400, (await lab.AskAsync(3, "POST", $"{Import}&create-ends=true", "1 2\n")).Status);
    });

    [Theory]
    [InlineData("gzip")]
    [InlineData("deflate")]
    [InlineData("br")]
    public void A_truncated_compressed_body_is_refused(string encoding) => HttpLab.Run(1, async lab =>
    {
        byte[] body = Compress(encoding, "n\n" + string.Join('\n', Enumerable.Range(1, 99)));
        foreach (int length in (int[])[body.Length / 2, body.Length - 1, body.Length])
        {
            var upload = new MemoryExchange("POST", Import) { Body = body.AsMemory(0, length) };
            upload.Headers["Content-Encoding"] = encoding;
            await lab.Services[0].ServeAsync(upload);
            Assert.Equal(length == body.Length ? 200 : 400, upload.Status);
        }

        Assert.Equal("{\"nodes\":99}\n", (await lab.AskAsync(1, "GET", "/count?label=item")).Text);
    });

    private static byte[] Compress(string encoding, string text)
    {
        using var packed = new MemoryStream();
        using (Stream plain = encoding switch
        {
            "gzip" => new GZipStream(packed, CompressionLevel.Fastest),
            "deflate" => new ZLibStream(packed, CompressionLevel.Fastest),
            _ => new BrotliStream(packed, CompressionLevel.Fastest),
        })
        {
            plain.Write(Encoding.UTF8.GetBytes(text));
        }

        return packed.ToArray();
    }
}
