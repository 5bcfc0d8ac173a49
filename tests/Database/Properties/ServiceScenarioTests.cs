using SimGraph.Properties;
using SimGraph.Properties.Fanout;
using SimGraph.Properties.Http;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Properties;

public sealed class ServiceScenarioTests
{
    private const string Header = """{"format":"simgraph-graph","version":1,"nodes":1,"edges":0,"indexes":0}""";

    [Theory]
    [InlineData("/export", Header + "\n{}\n", true)]
    [InlineData("/export", Header + "\n", false)]
    [InlineData("/export?format=graphml", "<graphml><graph></graph></graphml>\n", true)]
    [InlineData("/export?format=graphml", "<graphml><graph>\n", false)]
    [InlineData("/scan", "{}\n{\"end\":{}}\n", true)]
    [InlineData("/scan", "{}\n", false)]
    [InlineData("/changes", "{\"error\":{\"status\":503}}\n", true)]
    [InlineData("/changes", "{\"error\":{\"status\":401}}\n", false)]
    [InlineData("/audit?format=json", "[{}]\n", true)]
    [InlineData("/audit?format=json", "[{}", false)]
    [InlineData("/audit?format=jsonl", "{}\n", true)]
    public void A_stream_that_ends_normally_must_be_complete(string target, string text, bool isComplete) =>
        Assert.Equal(isComplete, HttpStreamCheck.IsComplete(new HttpRequest("GET", target), text));

    [Fact, Slow]
    public void The_inspector_abandons_changes_and_compares_the_graph()
    {
        var plan = new HttpPlan
        {
            Members = 1,
            Clients = 1,
            SafetyTime = TimeSpan.FromSeconds(4),
            ThinkTimeMax = TimeSpan.FromSeconds(1),
            Inspects = true,
            StepSize = 2,
        };

        RunResult result = new HttpScenario().Run(new ScenarioRequest { Seed = 1 }, plan).Result;

        Assert.True(result.Violation is null, result.Violation?.Message);
        Assert.Contains("http.change-abandoned", result.Probes.Keys);
        Assert.Contains("http.imported-indexes", result.Counters.Keys);
        Assert.Contains("http.graphs-compared", result.Counters.Keys);
    }

    [Fact, Slow]
    public void The_inspector_compares_its_upserts_with_a_change_stream()
    {
        var plan = new HttpPlan { Members = 1, Clients = 1, SafetyTime = TimeSpan.FromSeconds(2), Inspects = true, FollowsUpserts = true };

        RunResult result = new HttpScenario().Run(new ScenarioRequest { Seed = 1 }, plan).Result;

        Assert.True(result.Violation is null, result.Violation?.Message);
        Assert.InRange(result.Counters["http.upserts-followed"], 2, long.MaxValue);
    }

    [Fact]
    public void A_read_replica_without_publications_catches_up_while_a_member_stays_down()
    {
        var plan = new FanoutPlan
        {
            Replicas = 1,
            SafetyTime = TimeSpan.FromSeconds(2),
            OtherCentre = true,
            CentreIsBlocked = true,
            Outage = new ServerOutage(new LastingFaults { Kinds = [MachineFaultKind.Crash] }, Server: 0),
        };

        RunResult result = new FanoutScenario().Run(new ScenarioRequest { Seed = 1 }, plan).Result;

        Assert.True(result.Violation is null, result.Violation?.Message);
        Assert.Equal(1, result.Faults["lasting"]);
    }

    [Fact]
    public void A_read_replica_leaves_a_member_whose_disk_stalls()
    {
        var stall = new MachineFault(TimeSpan.FromSeconds(2), MachineFaultKind.DiskStall, 0, 0, TimeSpan.FromSeconds(50));
        var plan = new FanoutPlan { Members = 3, Replicas = 3, SafetyTime = TimeSpan.FromSeconds(15), Faults = [stall] };

        RunResult result = new FanoutScenario().Run(new ScenarioRequest { Seed = 1 }, plan).Result;

        Assert.True(result.Violation is null, result.Violation?.Message);
        Assert.True(result.Probes["fanout.source-without-leader"].Hits > 0);
    }
}
