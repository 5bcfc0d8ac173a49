using SimGraph.Hosting.Requests.Routes;
using SimGraph.Hosting.Requests.Search.Jobs;
using SimGraph.Hosting.Requests.Search.Screenings;
using SimGraph.Hosting.Requests.Trials;
using Xunit;

namespace SimGraph.Tests.Requests.Search;

public sealed class RateLimitTests
{
    [Theory]
    [InlineData(0, 0, true)]
    [InlineData(10, 11, true)]
    [InlineData(60, 61, true)]
    [InlineData(3600, 0, false)]
    public void Trials_wait_for_the_shortest_time_that_helps(int window, int cooldown, bool findsError)
    {
        var plan = new RequestPlan { Route = Route.Parse("POST /a") };
        var screening =
            new Screening(new ScreenJob(plan), new FakeApplication(plan, ["POST /a"]) { RateWindow = TimeSpan.FromSeconds(window) });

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
