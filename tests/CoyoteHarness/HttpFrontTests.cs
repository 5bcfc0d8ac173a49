using SimGraph.Http;
using SimGraph.Tests.Http;
using Xunit;

namespace SimGraph.Coyote.Tests.Nodes;

/// <summary>The scenario with HTTP accepts responses that only rare schedules produce.</summary>
public sealed class HttpFrontTests
{
    [Theory]
    [InlineData(201, "application/json")]
    [InlineData(503, "application/problem+json")]
    public async Task A_response_that_is_cut_after_its_status_has_an_unknown_outcome(int status, string contentType)
    {
        var history = new ClusterHistory();
        var exchange = new MemoryExchange("POST", "/nodes");
        await exchange.BeginAsync(new HttpHead(status, contentType, Length: 20), TestContext.Current.CancellationToken);
        exchange.Cut();
        HttpProbe.Record(history, history.BeginWrite(), exchange, isStopping: true);
        Assert.True(history.HasReached(HttpProbe.CutOff));
        Assert.Equal(0, history.WritesInFlight);
    }
}
