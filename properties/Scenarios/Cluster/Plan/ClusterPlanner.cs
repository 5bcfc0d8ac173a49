// A plan has three parts that are drawn independently, so that every combination occurs (swarm testing: Groce et al., ISSTA 2012): the
// shape of the cluster, its settings, and the sources of its faults. Every draw is keyed by its name, so a new option does not change the
// others.

using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Network;

namespace SimGraph.Properties.Cluster.Plan;

/// <summary>Draws cluster plans for a profile.</summary>
public sealed class ClusterPlanner
{
    /// <summary>What the faults of a run may cost, for each unit of its depth.</summary>
    private const int StepsPerDepth = 30_000;
    private const int OperationsPerDepth = 100;

    // More nodes, clients and heartbeats make a run more expensive, but hardly more likely to fail, so cheap shapes are frequent.
    private static readonly int[] Depths = [1, 1, 1, 1, 1, 1, 2, 2, 2, 4];
    private static readonly int[] Nodes = [1, 1, 2, 2, 2, .. Enumerable.Repeat(3, 19), 4, 4, 5, 5, 5, 5, 6, 7];
    private static readonly int[] Clients = [1, 1, 2, 2, 2, 2, 3, 3, 3, 3, 3, 3, 3, 4, 4, 5];
    private static readonly int[] HeartbeatMilliseconds = [20, 50, 100, 100, 100, 100, 100, 250, 250, 250, 250, 500, 500, 1000];
    private static readonly int[] RequestLimitPercents = [400, 400, 100, 50];
    private static readonly int[] FlushEntries = [4, 4, 4, 8, 8, 20, 50, 1000];

    private readonly PlanChoices _choices;

    /// <param name="choices">The source of the draws.</param>
    /// <param name="profile">One of <see cref="Profiles"/>.</param>
    public ClusterPlanner(PlanChoices choices, string profile)
    {
        Profiles.Check(profile);
        _choices = choices;
        Profile = profile;
        Depth = RunDepth.Draw(choices, profile, Depths);
    }

    internal string Profile { get; }

    internal ulong Seed => _choices.Seed;

    internal bool HasFaults => Profile != Profiles.Performance;

    /// <summary>The size of the run, as a multiple of the smallest.</summary>
    internal int Depth { get; }

    internal int FaultStepsMax => Depth * StepsPerDepth;

    /// <summary>The checks of optional workloads cost as much as the faults of a deep run, so such a run gets fewer of those.</summary>
    internal int SharedFaultStepsMax => Math.Max(StepsPerDepth, FaultStepsMax / 3);

    /// <summary>Draws a plan without optional workloads.</summary>
    /// <param name="nodesMax">The most initial voters.</param>
    /// <param name="waitsLong">Whether the checks will wait for many seconds, which a busy cluster makes expensive.</param>
    public ClusterPlan Draw(int nodesMax = ClusterPlan.NodesMax, bool waitsLong = false)
    {
        ClusterPlan shape = DrawShape(nodesMax, waitsLong);
        return HasFaults ? new FaultSources(this).AddTo(new SettingDraws(Draw).AddTo(shape)) : shape;
    }

    /// <summary>Draws the plan of a benchmark: a given shape with default settings, and the ordinary faults of the profile.</summary>
    public ClusterPlan Draw(Func<ClusterPlan, ClusterPlan> reshape)
    {
        ArgumentNullException.ThrowIfNull(reshape);
        ClusterPlan shape = reshape(DrawShape(ClusterPlan.NodesMax, waitsLong: false));
        return HasFaults ? new FaultSources(this).AddOrdinary(shape) : shape;
    }

    /// <summary>Returns a number from 0 up to, but excluding, the bound.</summary>
    internal int Draw(string option, int bound) => _choices.Draw(option, bound);

    internal T Pick<T>(string option, IReadOnlyList<T> values) => values[Draw(option, values.Count)];

    /// <summary>The duration and the clients' pauses follow from the depth, so that slow and fast clusters cost about the same.</summary>
    private ClusterPlan DrawShape(int nodesMax, bool waitsLong)
    {
        int clients = Pick("clients", Clients);
        TimeSpan heartbeat = TimeSpan.FromMilliseconds(Math.Max(waitsLong ? 100 : 0, Pick("heartbeat", HeartbeatMilliseconds)));
        var plan = new ClusterPlan { HeartbeatInterval = heartbeat, ElectionTimeout = heartbeat * (3 + Draw("election-timeout", 6)) };
        TimeSpan safety = (plan.ElectionTimeout * 4) + (plan.FaultPace * (8 + Draw("safety-time", 12 * Depth)));
        int operations = Depth * OperationsPerDepth * (2 + Draw("operations", 5)) / 4;
        return plan with
        {
            Nodes = Math.Min(nodesMax, Pick("nodes", Nodes)),
            Clients = new()
            {
                Count = clients,
                ThinkTimeMax = Depth > 1 && !waitsLong && Draw("restless", 8) == 1 ? TimeSpan.Zero : safety * 2 * clients / operations,
                OperationLimit = TimeSpan.FromSeconds(2 + Draw("operation-limit", 20)),
                RequestLimitPercent = Pick("request-limit", RequestLimitPercents),
                ReadPercent = Draw("reads", 3) * Draw("reads.percent", 35),
                Readers = clients > 1 && Draw("readers", 3) > 0 ? 1 + Draw("readers.count", clients - 1) : 0,
                Counters = 1 + Draw("counters", 3),
            },
            SafetyTime = safety,
            FlushEntries = Pick("snapshot-entries", FlushEntries),
            Network = new NetworkOptions { LatencyBase = TimeSpan.FromMicroseconds(50 + Draw("latency", 5_000)) },
        };
    }
}
