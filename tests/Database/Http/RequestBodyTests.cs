using SimGraph.Http;
using SimGraph.Runtime.Time;
using Xunit;

namespace SimGraph.Tests.Http;

public sealed class RequestBodyTests
{
    private static readonly TimeSpan Moment = TimeSpan.FromMilliseconds(100);

    [Theory]
    [InlineData(true, 408, "body-too-slow")]
    [InlineData(false, 400, "body-malformed")]
    public void An_incomplete_body_is_a_client_error(bool isTooSlow, int status, string code) => HttpLab.Run(1, async lab =>
    {
        var exchange = new MemoryExchange("POST", "/nodes") { Upload = _ => throw new RequestBodyException("bad chunk size", isTooSlow) };
        await lab.Services[0].ServeAsync(exchange);
        Assert.Equal((status, code), (exchange.Status, exchange.Code));
    });

    [Fact]
    public void A_stalled_body_is_not_reported_as_a_slow_cluster() => HttpLab.Run(1, async lab =>
    {
        MemoryExchange stalled = Stalled(lab);
        await lab.Services[0].ServeAsync(stalled);
        Assert.Equal((408, "body-too-slow"), (stalled.Status, stalled.Code));
    });

    [Fact]
    public void A_stop_does_not_wait_for_a_body() => HttpLab.Run(1, async lab =>
    {
        MemoryExchange stalled = Stalled(lab);
        Task upload = lab.Services[0].ServeAsync(stalled);
        await lab.DelayAsync(Moment);
        TimeSpan begun = lab.Platforms[0].Clock.Elapsed();
        await lab.Services[0].StopAsync();
        await upload;
        Assert.True(lab.Platforms[0].Clock.Elapsed() - begun < Moment);
        Assert.Equal("stopping", stalled.Code);
    });

    [Theory]
    [InlineData("POST", "/nodes", """{"labels":["\ud800"]}""")]
    [InlineData("POST", "/nodes", """{"labels":["\uDFFFa"]}""")]
    [InlineData("POST", "/nodes", """{"properties":{"\ud800":1}}""")]
    [InlineData("POST", "/nodes", """{"properties":{"a":"\ud800\ud800"}}""")]
    [InlineData("POST", "/nodes", """{"properties":{"a":{"text":"\ud800"}}}""")]
    [InlineData("POST", "/nodes", """{"\ud800":1}""")]
    [InlineData("POST", "/edges", """{"from":"1","to":"2","type":"\udc00"}""")]
    [InlineData("POST", "/commands", """{"operations":[{"\ud800":{}}]}""")]
    [InlineData("POST", "/commands", """{"operations":[{"define-index":{"of":"nodes","key":"\ud800"}}]}""")]
    [InlineData("PUT", "/nodes/1/properties/a", "\"\\ud800\"")]
    [InlineData("PUT", "/nodes/1/properties/%ED%A0%80", "1")]
    [InlineData("PUT", "/nodes/1/labels/%FF", null)]
    [InlineData("GET", "/nodes?label=%ED%A0%80", null)]
    [InlineData("GET", "/nodes?%ED%A0%80=a", null)]
    [InlineData("GET", "/nodes?property=a&is=%22%5Cud800%22", null)]
    [InlineData("GET", "/scan?label=%C3", null)]
    public void Text_that_is_not_unicode_is_refused(string method, string target, string? body) => HttpLab.Run(1, async lab =>
    {
        MemoryExchange answer = await lab.AskAsync(1, method, target, body);
        Assert.Equal((400, "bad-request"), (answer.Status, answer.Code));
        Assert.Matches("surrogate|UTF-8", answer.Text);
    });

    [Theory]
    [InlineData("""{"labels":["\ud83d\ude00"]}""")]
    [InlineData("""{"labels":["😀"]}""")]
    public void Any_character_is_accepted_escaped_or_literal(string body) => HttpLab.Run(1, async lab =>
    {
        Assert.Equal(201, (await lab.AskAsync(1, "POST", "/nodes", body)).Status);
        Assert.Equal("{\"nodes\":1}\n", (await lab.AskAsync(1, "GET", "/count?label=%F0%9F%98%80")).Text);
    });

    [Fact]
    public void A_percent_sign_without_hex_digits_is_literal() => HttpLab.Run(1, async lab =>
    {
        Assert.Equal(201, (await lab.AskAsync(1, "POST", "/nodes", """{"labels":["100%"]}""")).Status);
        Assert.Equal("{\"nodes\":1}\n", (await lab.AskAsync(1, "GET", "/count?label=100%")).Text);
        Assert.Equal("{\"nodes\":1}\n", (await lab.AskAsync(1, "GET", "/count?label=100%25")).Text);
    });

    private static MemoryExchange Stalled(HttpLab lab) => new("POST", "/nodes")
    {
        Upload = async cancellation =>
        {
            await lab.Platforms[0].Clock.DelayAsync(TimeSpan.FromHours(1), cancellation);
            return [];
        },
    };
}
