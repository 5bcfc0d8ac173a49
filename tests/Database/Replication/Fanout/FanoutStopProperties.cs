using FsCheck.Xunit;
using SimGraph.Properties.Cluster.Plan;
using SimGraph.Properties.Fanout;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Replication.Fanout;

/// <summary>
/// Stops publishers, replicas, health monitors and forwarders at any moment and in any order. Each stop must finish in bounded time and
/// leave an empty ledger, and the other components must keep running.
/// </summary>
public sealed class FanoutStopProperties
{
    // Each byte encodes one stop: the low bits select the machine, and the high bits the delay since the previous stop. Byte arrays shrink
    // well.
    [Property(MaxTest = 40)]
    public void Any_sequence_of_stops_leaks_nothing_and_all_replicas_converge(ulong seed, byte[] stops)
    {
        var script = new List<PlannedFault>();
        TimeSpan at = TimeSpan.FromMilliseconds(5);
        foreach (byte stop in stops.Take(24))
        {
            at += TimeSpan.FromMilliseconds((stop >> 3) * 11.3);
            MachineFaultKind kind = (stop & 7) == 7 ? MachineFaultKind.Partition : MachineFaultKind.Stop;
            script.Add(new PlannedFault(at, kind, FaultTarget.AnyMachine, stop & 7, TimeSpan.FromMilliseconds(stop), (stop + 1) & 7));
        }

        ClusterPlan plan = ServiceDraws.Small with
        {
            Nodes = 1 + (int)(seed % 3),
            SafetyTime = at + TimeSpan.FromSeconds(1),
            FlushEntries = 20,
            Faults = script,
            Replicas = new() { OtherCentre = seed % 2 == 0, Mark = seed % 5 == 0 ? 2 : 1000 },
        };

        ScenarioOutcome outcome = new FanoutScenario().Run(new WorldOptions { Seed = seed }, plan);

        Assert.Null(outcome.Result.Violation);
    }

    [Fact, Slow]
    public void The_same_seed_and_history_reach_the_same_state_over_tcp_and_over_zeromq()
    {
        for (ulong seed = 1; seed <= 3; seed++)
        {
            RunResult first = RunQuiet(seed);
            RunResult second = RunQuiet(seed);

            Assert.Null(first.Violation);
            Assert.NotEqual(0, first.Counters["fanout.compared-over-zeromq"]);
            Assert.Equal(first.Hash, second.Hash);
        }
    }

    private static RunResult RunQuiet(ulong seed) => new FanoutScenario().Run(
        new WorldOptions { Seed = seed },
        ServiceDraws.Small with { SafetyTime = TimeSpan.FromSeconds(3), Replicas = new() { OtherCentre = true } }).Result;
}
