using SimGraph.Http.Access;
using SimGraph.Runtime.Time;
using Xunit;

namespace SimGraph.Tests.Http.Access;

public sealed class RevocationTests
{
    private static readonly TimeSpan Noticed = TimeSpan.FromSeconds(1);

    [Theory]
    [InlineData("read", "other", true)]
    [InlineData("read", "secret", false)]
    public void A_stream_ends_only_when_its_token_no_longer_permits_it(string role, string token, bool ends) => Run(async lab =>
    {
        var stream = new MemoryExchange("GET", "/changes") { Headers = { ["Authorization"] = "Bearer secret" } };
        Task following = lab.Services[0].ServeAsync(stream);
        await lab.UntilAsync(() => stream.Status == 200);
        lab.Tokens = TokensOf(role, token);
        await lab.DelayAsync(Noticed);
        Assert.Equal((ends, ends), (following.IsCompleted, stream.Lines[^1].Contains("token-revoked", StringComparison.Ordinal)));
        stream.HangUp();
        await following;
    });

    [Theory]
    [InlineData("/nodes")]
    [InlineData("/import?format=csv")]
    public void An_upload_ends_when_its_token_loses_the_role(string target) => Run(async lab =>
    {
        var upload = new MemoryExchange("POST", target)
        {
            Headers = { ["Authorization"] = "Bearer secret" },
            Upload = async cancellation =>
            {
                lab.Tokens = TokensOf("read", "secret");
                await lab.Platforms[0].Clock.DelayAsync(Noticed, cancellation);
                return "{}"u8.ToArray();
            },
        };
        await lab.Services[0].ServeAsync(upload);
        Assert.Equal((401, "token-revoked"), (upload.Status, upload.Code));
    });

    private static AccessTokens TokensOf(string role, string token) => AccessTokens.Parse(TokenLine.Of("ada", role, token), "tokens");

    private static void Run(Func<HttpLab, Task> test) => HttpLab.Run(1, test, tokens: TokensOf("write", "secret"));
}
