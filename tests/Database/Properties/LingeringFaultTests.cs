using SimGraph.Properties.Cluster;
using SimGraph.Properties.Cluster.Plan;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Properties;

/// <summary>The rules for undisturbed machines do not blame the database for a load, or for the late effects of a fault.</summary>
public sealed class LingeringFaultTests
{
    private static readonly TimeSpan Millisecond = TimeSpan.FromMilliseconds(1);
    private static readonly ClusterPlan Short = new() { Clients = new() { Count = 1 }, SafetyTime = Millisecond * 5_000 };

    [Fact]
    public void A_leader_cannot_dial_while_its_lookup_hangs()
    {
        RunResult[] results = Run(Short with
        {
            SafetyTime = Millisecond * 7_000,
            Network = new() { ResolvesNames = true },
            Replicas = new() { Replicas = 1, NamesSilentFrom = Millisecond * 2_000, ThinkTimeMax = Millisecond * 200 },
            Faults = [new(Millisecond * 3_000, MachineFaultKind.Crash, FaultTarget.Follower, 0, Millisecond * 4_000, 0)],
        });

        Assert.All(results, static result => Assert.Contains("names.silence", result.Faults.Keys));
    }

    [Theory]
    [InlineData(400)]
    [InlineData(3_600_000)]
    public void A_mute_connection_keeps_other_machines_from_their_handshakes(int ageOfPeerConnections)
    {
        RunResult[] results = Run(Short with
        {
            Clients = new() { ConnectionAgeLimit = Millisecond * 200 },
            ConnectionAgeLimit = Millisecond * ageOfPeerConnections,
            Limits = new(0, 0, 0, 0, PendingHandshakes: 1, IdleLimit: Millisecond * 8_000),
            Network = new() { Faults = new() { MutePartsPerMillion = 20_000 } },
        });

        Assert.Contains(results, static result => result.Probes.ContainsKey("repl.no-room-for-connection"));
    }

    [Fact]
    public void A_log_fills_up_while_its_tree_pauses_after_a_failed_flush()
    {
        RunResult[] results = Run(Short with
        {
            Nodes = 1,
            HeartbeatInterval = Millisecond * 50,
            ElectionTimeout = Millisecond * 150,
            Clients = new() { ThinkTimeMax = Millisecond * 50 },
            Sizes = new(LargePercent: 50, LargeBytes: 20_000, LogCommands: 1),
            Triggers = [new(Millisecond * 1_000, "file", Skip: 0, Machine: 0, MachineFaultKind.FailedDiskCall, Argument: 0, Millisecond)],
        });

        Assert.All(results, static result => Assert.True(result.Counters["client.operations-on-healthy-cluster"] > 0));
    }

    [Fact]
    public void An_overloaded_leader_may_refuse_one_client_many_times()
    {
        RunResult[] results = Run(Short with
        {
            SafetyTime = Millisecond * 4_000,
            Clients = new() { Readers = 1, ThinkTimeMax = TimeSpan.Zero },
            Network = new() { LatencyBase = Millisecond * 4 },
            Options = [new("Replica.InboxBytesMax", 0)],
        });

        Assert.Contains(results, static result => result.Probes.ContainsKey("repl.overloaded"));
    }

    [Fact]
    public void Large_requests_wait_while_others_hold_the_memory_of_a_port() => Run(Short with
    {
        Nodes = 1,
        SafetyTime = Millisecond * 15_000,
        HeartbeatInterval = Millisecond * 20,
        ElectionTimeout = Millisecond * 60,
        Sizes = new(LargePercent: 100, LargeBytes: 4_096, LogCommands: 0),
        Http = new() { Clients = 1, ThinkTimeMax = Millisecond * 1_000, ScarceMemory = true },
    });

    [Fact, Slow]
    public void A_client_whose_progress_is_awaited_reads_within_the_limit_of_the_server() => Run(Short with
    {
        SafetyTime = Millisecond * 2_000,
        Network = new() { WindowBytes = 1024 },
        Http = new() { Clients = 1, Companions = 59, ReadTimeMax = Millisecond * 60_000, RequestLimit = Millisecond * 400 },
    });

    private static RunResult[] Run(ClusterPlan plan)
    {
        RunResult[] results =
            [.. Enumerable.Range(1, 5).Select(seed => new ClusterScenario().Run(new WorldOptions { Seed = (ulong)seed }, plan).Result)];
        Assert.All(results, static result => Assert.Null(result.Violation?.Message));
        return results;
    }
}
