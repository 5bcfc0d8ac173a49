using SimGraph.Properties.Cluster.Plan;
using SimGraph.Properties.Cluster.Workloads.Http;
using SimGraph.Properties.Fanout;
using SimGraph.Properties.Http;
using SimGraph.Simulation.Disk;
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

    [Theory]
    [InlineData("/scan", 1, false, null)]
    [InlineData("/scan", 3, false, "liveness.request-hangs")]
    [InlineData("/scan", 3, true, null)]
    [InlineData("/import", 3, false, null)]
    public void Only_a_fault_lets_a_server_be_silent_beyond_its_limit(string target, int seconds, bool isHeldUp, string? expected) =>
        Assert.Equal(expected, new World(new WorldOptions { Seed = 1 }).Run(async (world, _) =>
        {
            world.ToleratedDelay = TimeSpan.FromMilliseconds(10);
            Machine server = world.AddMachine("server", new MachineOptions());
            await server.Boot(async (platform, stop) =>
            {
                var silence = new ServerSilence(server, new() { Cluster = null, RequestLimit = TimeSpan.FromSeconds(1) }, "GET", target);
                server.Process!.Disturbances.NoteDelay(isHeldUp ? seconds * TimeSpan.TicksPerSecond : 0);
                await Task.Delay(TimeSpan.FromSeconds(seconds), platform.Clock, stop);
                silence.End();
            }).Exited;
        }).Violation?.Name);

    [Fact]
    public void A_server_that_reads_for_its_answer_does_not_hang() =>
        Assert.Null(new World(new WorldOptions { Seed = 1 }).Run(async (world, _) =>
        {
            world.ToleratedDelay = TimeSpan.FromMilliseconds(50);
            DiskLatency slow = DiskLatency.Around(world.ToleratedDelay / 10);
            Machine server = world.AddMachine("server", new MachineOptions { Disk = new() { Metadata = slow } });
            await server.Boot(async (platform, stop) =>
            {
                var silence = new ServerSilence(server, new() { Cluster = null, RequestLimit = TimeSpan.FromSeconds(1) }, "GET", "/audit");
                while (world.Now < TimeSpan.FromSeconds(3))
                {
                    await platform.Disk.ExistsAsync("audit", stop);
                }

                silence.End();
            }).Exited;
        }).Violation?.Message);

    [Fact]
    public void A_delayed_disk_call_disturbs_its_process_until_it_ends() =>
        Assert.Null(new World(new WorldOptions { Seed = 1 }).Run(async (world, _) =>
        {
            world.ToleratedDelay = TimeSpan.FromMilliseconds(10);
            Machine server = world.AddMachine("server", new MachineOptions());
            await server.Boot(async (platform, stop) =>
            {
                ValueTask call = platform.Disk.CreateDirectoryAsync("data", stop);
                server.Disk.DelayLatestCall(TimeSpan.FromSeconds(1));
                await call;
                Assert.Equal(world.Now.Ticks, server.Process!.Disturbances.Until(Disturbance.OfProcess));
            }).Exited;
        }).Violation?.Message);

    [Fact, Slow]
    public void The_inspector_abandons_changes_and_compares_the_graph()
    {
        ClusterPlan plan = ServiceDraws.Small with
        {
            Nodes = 1,
            SafetyTime = TimeSpan.FromSeconds(4),
            Http = new() { Clients = 1, ThinkTimeMax = TimeSpan.FromSeconds(1), Inspects = true, StepSize = 2 },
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
        ClusterPlan plan = ServiceDraws.Small with
        {
            Nodes = 1, SafetyTime = TimeSpan.FromSeconds(2), Http = new() { Clients = 1, Inspects = true, FollowsUpserts = true },
        };

        RunResult result = new HttpScenario().Run(new ScenarioRequest { Seed = 1 }, plan).Result;

        Assert.True(result.Violation is null, result.Violation?.Message);
        Assert.InRange(result.Counters["http.upserts-followed"], 2, long.MaxValue);
    }

    [Fact]
    public void A_read_replica_without_publications_catches_up_while_a_member_stays_down()
    {
        ClusterPlan plan = ServiceDraws.Small with
        {
            SafetyTime = TimeSpan.FromSeconds(2),
            Replicas = new() { Replicas = 1, OtherCentre = true, CentreIsBlocked = true },
            Outage = new PlannedOutage(new LastingFaults { Kinds = [MachineFaultKind.Crash] }, FaultTarget.Numbered, 0, Operations: 2),
        };

        RunResult result = new FanoutScenario().Run(new ScenarioRequest { Seed = 1 }, plan).Result;

        Assert.True(result.Violation is null, result.Violation?.Message);
        Assert.Equal(1, result.Faults["lasting"]);
    }

    [Fact]
    public void A_read_replica_leaves_a_member_whose_disk_stalls()
    {
        var stall = new PlannedFault(
            TimeSpan.FromSeconds(2), MachineFaultKind.DiskStall, FaultTarget.AnyMachine, 0, TimeSpan.FromSeconds(50), 0);
        ClusterPlan plan = ServiceDraws.Small with
        {
            SafetyTime = TimeSpan.FromSeconds(15), Faults = [stall], Replicas = new() { Replicas = 3 },
        };

        RunResult result = new FanoutScenario().Run(new ScenarioRequest { Seed = 1 }, plan).Result;

        Assert.True(result.Violation is null, result.Violation?.Message);
        Assert.True(result.Probes["fanout.source-without-leader"].Hits > 0);
    }
}
