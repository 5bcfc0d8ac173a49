using SimGraph.Rules.Routes;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Search.Screenings;
using SimGraph.Rules.Trials;
using Xunit;

namespace SimGraph.Tests.Rules.Search;

public sealed class RateLimitTests
{
    [Theory]
    [InlineData(0, 429, 0, true)]
    [InlineData(10, 429, 11, true)]
    [InlineData(60, 429, 61, true)]
    [InlineData(3600, 429, 0, false)]
    [InlineData(10, 503, 11, true)]
    [InlineData(10, 400, 11, true)]
    [InlineData(60, 200, 61, true)]
    public void Trials_wait_for_the_shortest_time_that_helps(int window, int refusal, int cooldown, bool findsError)
    {
        var plan = new RequestPlan { Route = Route.Parse("POST /a") };
        var application = new FakeApplication(plan, ["POST /a"]) { RateWindow = TimeSpan.FromSeconds(window), Refusal = refusal };
        var screening = new Screening(new ScreenJob(plan), application);

        screening.Execute();

        Assert.Equal(TimeSpan.FromSeconds(cooldown), screening.Report().Cooldown);
        Assert.Equal(findsError, screening.Report().Trials.Any(static one => one is { IsInjected: true, First.Rows: [_] }));
    }

    [Theory]
    [InlineData(429)]
    [InlineData(503)]
    public void An_overlap_whose_second_request_has_no_permit_remains_to_be_tried(int refusal)
    {
        // The five references leave one permit.
        var plan = new RequestPlan { Route = Route.Parse("POST /a") };
        var screening = new Screening(new ScreenJob(plan), new FakeApplication(plan, ["POST /a"]) { Permits = 6, Refusal = refusal });

        screening.Execute();

        Assert.Empty(screening.Report().Trials);
        Assert.IsType<OverlapTrial>(screening.Report().EndedAt?.Kind);
    }
}
