using Xunit;

namespace SimGraph.Tests.Http;

public sealed class HttpMethodTests
{
    [Theory]
    [InlineData("/")]
    [InlineData("/health/ready")]
    [InlineData("/status")]
    [InlineData("/count?label=many")]
    [InlineData("/nodes?label=many&limit=2")]
    [InlineData("/nodes/77")]
    [InlineData("/scan")]
    [InlineData("/labels")]
    [InlineData("/audit")]
    [InlineData("/audit/verification")]
    [InlineData("/nothing")]
    public void Head_gets_the_headers_of_get_and_no_body(string target) => HttpLab.Run(1, async lab =>
    {
        await lab.CreateAsync(1, 20, "many");
        MemoryExchange get = await lab.AskAsync(1, "GET", target);
        MemoryExchange head = await lab.AskAsync(1, "HEAD", target);
        Assert.Equal((get.Status, get.Head!.ContentType, get.Head.Length), (head.Status, head.Head!.ContentType, head.Head.Length));
        Assert.Equal(get.Head.Headers, head.Head.Headers);
        Assert.Equal(string.Empty, head.Text);
        Assert.False(head.IsCut);
    });

    [Fact]
    public void Head_of_an_endless_stream_ends_at_once() => HttpLab.Run(1, async lab =>
    {
        MemoryExchange head = await lab.AskAsync(1, "HEAD", "/changes");
        Assert.Equal((200, "application/x-ndjson", string.Empty, false), (head.Status, head.Head!.ContentType, head.Text, head.IsCut));
    });

    [Theory]
    [InlineData("OPTIONS", "/nodes", 204, "GET, HEAD, OPTIONS, POST")]
    [InlineData("OPTIONS", "/nodes/7?whatever=1", 204, "DELETE, GET, HEAD, OPTIONS")]
    [InlineData("OPTIONS", "/commands", 204, "OPTIONS, POST")]
    [InlineData("OPTIONS", "*", 204, "DELETE, GET, HEAD, OPTIONS, POST, PUT")]
    [InlineData("PATCH", "/nodes", 405, "GET, HEAD, OPTIONS, POST")]
    [InlineData("HEAD", "/commands", 405, "OPTIONS, POST")]
    public void A_path_reports_its_allowed_methods(string method, string target, int status, string allow) => HttpLab.Run(1, async lab =>
    {
        MemoryExchange answer = await lab.AskAsync(1, method, target);
        Assert.Equal(status, answer.Status);
        Assert.Contains(new KeyValuePair<string, string>("Allow", allow), answer.Head!.Headers);
    });
}
