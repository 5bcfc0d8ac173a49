using System.IO.Compression;
using System.Text;
using Xunit;

namespace SimGraph.Tests.Http;

public sealed class HttpValuesTests
{
    private const string Person = """{"labels":["person"],"properties":{"name":"Zoé"}}""";

    public static TheoryData<byte[], string?> Bodies => new()
    {
        { [.. Encoding.UTF8.Preamble, .. Encoding.UTF8.GetBytes(Person)], null },
        { [.. Encoding.Unicode.Preamble, .. Encoding.Unicode.GetBytes(Person)], null },
        { [.. Encoding.BigEndianUnicode.Preamble, .. Encoding.BigEndianUnicode.GetBytes(Person)], null },
        { Compress(static target => new GZipStream(target, CompressionLevel.Fastest)), "gzip" },
        { Compress(static target => new ZLibStream(target, CompressionLevel.Fastest)), "Deflate" },
        { Compress(static target => new BrotliStream(target, CompressionLevel.Fastest)), "identity, br" },
    };

    [Fact]
    public void Numbers_are_found_by_value_regardless_of_their_type() => HttpLab.Run(1, async lab =>
    {
        await lab.AskAsync(1, "POST", "/commands", """{"operations":[{"define-index":{"of":"nodes","key":"price"}}]}""");
        var ids = new List<string>();
        foreach (string price in new[] { "15", "10.5", "10", "5", "9007199254740993" })
        {
            ids.Add(await CreateAsync(lab, $$$$"""{"properties":{"price":{{{{price}}}}}}"""));
        }

        string large = ids[4];
        string[] cheap = [ids[3], ids[2], ids[1], ids[0]];
        Assert.Equal(cheap, await FindAsync(lab, "from=5&to=20"));
        Assert.Equal(cheap, await FindAsync(lab, "from=5&to=20.5"));
        Assert.Equal(cheap[..3], await FindAsync(lab, "from=5.0&to=15"));
        Assert.Equal(cheap[1], Assert.Single(await FindAsync(lab, "is=10.0")));
        Assert.Empty(await FindAsync(lab, "is=9007199254740992.0"));
        Assert.Equal(large, Assert.Single(await FindAsync(lab, "is=9007199254740993")));
    });

    [Theory]
    [MemberData(nameof(Bodies))]
    public void A_body_is_accepted_in_common_text_and_content_encodings(byte[] body, string? encoding) => HttpLab.Run(1, async lab =>
    {
        MemoryExchange created = await SendAsync(lab, body, encoding);
        Assert.Equal(201, created.Status);
        string id = created.Json.GetProperty("node").GetString()!;
        Assert.Equal(
            $$$$"""{"node":"{{{{id}}}}","labels":["person"],"properties":{"name":{"text":"Zoé"}}}""" + "\n",
            (await lab.AskAsync(1, "GET", $"/nodes/{id}")).Text);

        // The audit log records the decoded body.
        Assert.Contains("Zo", (await lab.AskAsync(1, "GET", "/audit")).Lines[0], StringComparison.Ordinal);
    });

    [Fact]
    public void A_body_that_cannot_be_decoded_is_refused_with_the_cause() => HttpLab.Run(1, async lab =>
    {
        await AssertRefusedAsync(lab, Encoding.UTF8.GetBytes(Person), "zstd", 415, "Content-Encoding: zstd");
        await AssertRefusedAsync(lab, Encoding.UTF8.GetBytes(Person), "gzip", 400, "not gzip");
        byte[] packed = Compress(static target => new GZipStream(target, CompressionLevel.Fastest));
        await AssertRefusedAsync(lab, packed[..^12], "gzip", 400, "truncated");
        await AssertRefusedAsync(lab, Encoding.Latin1.GetBytes(Person), null, 400, "not in UTF-8: byte 46 is 0xE9");
        await AssertRefusedAsync(lab, Encoding.Unicode.GetBytes(Person), null, 400, "UTF-16 without a byte order mark");

        // 9 MiB of spaces, compressed to a few KiB.
        byte[] large = Compress(static target => new GZipStream(target, CompressionLevel.Fastest), new string(' ', 9 * 1024 * 1024));
        await AssertRefusedAsync(lab, large, "gzip", 413, "more than");
    });

    [Theory]
    [InlineData("""{"labels":["x"],"labels":["y"]}""", "'labels' twice")]
    [InlineData("""{"properties":{"a":1,"a":2}}""", "'a' is duplicated")]
    [InlineData("""{"properties":{"a":1e400}}""", "property 'a': 1e400 is not a number")]
    [InlineData(
        "{\"properties\":{\n\"a\":NaN}}",
        "line 2, byte 5: 'N' is an invalid start of a value. JSON has no such number: use {\"float64\":\"NaN\"}")]
    [InlineData("{'labels':[]}", "line 1, byte 2: ''' is an invalid start of a property name. Expected a '\"'. Strings and names go in "
        + "straight double quotes.")]
    [InlineData("""{"labels":["\ud800"]}""", "surrogate")]
    [InlineData("", "it is empty")]
    public void An_invalid_body_is_refused_with_the_reason(string body, string reason) => HttpLab.Run(1, async lab =>
        await AssertRefusedAsync(lab, Encoding.UTF8.GetBytes(body), null, 400, reason));

    [Fact]
    public void All_elements_are_listed_in_pages() => HttpLab.Run(1, async lab =>
    {
        string[] nodes = await lab.CreateAsync(1, 5, "a");
        var edges = new List<string>();
        foreach (string type in new[] { "t", "s", "t" })
        {
            MemoryExchange created = await lab.AskAsync(
                1, "POST", "/edges", $$"""{"from":"{{nodes[0]}}","to":"{{nodes[1]}}","type":"{{type}}"}""");
            edges.Add(created.Json.GetProperty("edge").GetString()!);
        }

        MemoryExchange page = await lab.AskAsync(1, "GET", "/edges?limit=2");
        Assert.Equal(edges[..2], Ids(page, "edges"));
        MemoryExchange last = await lab.AskAsync(1, "GET", page.Json.GetProperty("next").GetString()!);
        Assert.Equal(edges[2..], Ids(last, "edges"));
        Assert.False(last.Json.TryGetProperty("next", out _));
        Assert.Equal(nodes, Ids(await lab.AskAsync(1, "GET", "/nodes"), "nodes"));
        Assert.Equal("bad-request", (await lab.AskAsync(1, "GET", "/nodes?is=1")).Code);
    });

    private static byte[] Compress(Func<Stream, Stream> pack, string text = Person)
    {
        using var target = new MemoryStream();
        using (Stream packing = pack(target))
        {
            packing.Write(Encoding.UTF8.GetBytes(text));
        }

        return target.ToArray();
    }

    private static async Task<MemoryExchange> SendAsync(HttpLab lab, byte[] body, string? encoding)
    {
        var exchange = new MemoryExchange("POST", "/nodes") { Body = body };
        if (encoding is not null)
        {
            exchange.Headers["Content-Encoding"] = encoding;
        }

        await lab.Services[0].ServeAsync(exchange);
        return exchange;
    }

    private static async Task AssertRefusedAsync(HttpLab lab, byte[] body, string? encoding, int status, string reason)
    {
        MemoryExchange answer = await SendAsync(lab, body, encoding);
        Assert.Equal(status, answer.Status);
        Assert.Contains(reason, answer.Json.GetProperty("detail").GetString(), StringComparison.Ordinal);
    }

    private static async Task<string> CreateAsync(HttpLab lab, string node) =>
        (await lab.AskAsync(1, "POST", "/nodes", node)).Json.GetProperty("node").GetString()!;

    private static async Task<string[]> FindAsync(HttpLab lab, string condition) =>
        Ids(await lab.AskAsync(1, "GET", $"/nodes?property=price&{condition}"), "nodes");

    private static string[] Ids(MemoryExchange answer, string kind) =>
        [.. answer.Json.GetProperty(kind).EnumerateArray().Select(static id => id.GetString()!)];
}
