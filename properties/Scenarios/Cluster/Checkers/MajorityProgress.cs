using SimGraph.Properties.Cluster.Plan;
using SimGraph.Properties.Cluster.Workload;
using SimGraph.Runtime;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Phases;

namespace SimGraph.Properties.Cluster.Checkers;

/// <summary>Chooses the voters of an outage, and checks that the healthy majority serves clients meanwhile.</summary>
internal sealed class MajorityProgress
{
    public const string Check = "liveness.majority-without-progress";
    private const int ElectionsMax = 20;
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    private readonly World _world;
    private readonly ClusterPlan _plan;
    private readonly PlannedOutage _outage;
    private readonly ClusterUnderTest _cluster;
    private readonly List<ClusterNode> _faulty = [];

    public MajorityProgress(World world, ClusterPlan plan, PlannedOutage outage, ClusterUnderTest cluster)
    {
        (_world, _plan, _outage, _cluster) = (world, plan, outage, cluster);
        var target = new PlannedFault(default, MachineFaultKind.Crash, outage.First, outage.Ordinal, default, 0);
        int first = cluster.Resolve(target).Id.Value - 1;
        foreach (ClusterNode node in cluster.Nodes.Skip(first).Concat(cluster.Nodes.Take(first)).Intersect(cluster.Members))
        {
            _faulty.Add(node);
            if (!HasMajority())
            {
                _faulty.Remove(node);
            }
        }
    }

    /// <summary>The machines that the majority does not need.</summary>
    public IReadOnlyList<Machine> Faulty => [.. _faulty.Select(static node => node.Machine)];

    /// <summary>Returns when each client has completed its operations, or when the cluster has been unhealthy for some elections.</summary>
    /// <param name="harness">The scenario's own platform.</param>
    /// <param name="clients">The clients.</param>
    /// <param name="backupEnd">Returns the last index of a backup, which must then reach their writes; null for none.</param>
    public async Task WatchAsync(IPlatform harness, IReadOnlyList<ClientWorkload> clients, Func<ulong>? backupEnd)
    {
        (ClientWorkload Client, long Goal, ProgressWatch Watch)[] watched =
        [
            .. clients.Select((client, number) =>
                (client, client.Acknowledged + _outage.Operations, WatchOf($"client {number + 1} receives no acknowledgements"))),
        ];
        ulong? committed = null;
        ProgressWatch backup = WatchOf("the backup does not reach the entries that were committed during the faults");
        for (TimeSpan unhealthy = TimeSpan.Zero; _faulty.Count > 0 && unhealthy < _plan.ElectionTimeout * 4;)
        {
            committed ??= watched.All(static one => one.Client.Acknowledged >= one.Goal) ? _cluster.Commits.Newest : null;
            bool backupLags = backupEnd?.Invoke() < committed;
            if (committed is not null && !backupLags)
            {
                harness.Probes.Reachable(ClusterProbes.ServedByMajority);
                return;
            }

            // A leader that is only slow, or that recovers between faults, may remain the leader without serving clients.
            bool isHealthy = HasMajority()
                && (_outage.Faults.SilencesMachine || !_faulty.Exists(node => node.Id == _cluster.Elections.NewestLeader));
            unhealthy += isHealthy ? TimeSpan.Zero : PollInterval;
            backup.Observe(isHealthy && backupLags, progress: 0);
            foreach ((ClientWorkload client, long goal, ProgressWatch watch) in watched)
            {
                // A client that has reached its goal waits, so that it does not make the run expensive.
                client.IsHeld = client.Acknowledged >= goal;
                watch.Observe(isHealthy && !client.IsHeld, client.Acknowledged);
            }

            foreach (ClusterNode node in _cluster.Nodes.Where(static node => !node.Machine.IsOn && !node.IsHeldDown))
            {
                node.Boot();
            }

            await harness.Clock.DelayAsync(PollInterval, CancellationToken.None);
        }
    }

    private ProgressWatch WatchOf(string problem) => new(
        _world, Check, _plan.LivenessLimit + (_plan.ElectionTimeout * ElectionsMax),
        () => $"{problem}; {_outage.Faults.Describe(Faulty)}; {_cluster.Describe()}");

    private bool HasMajority() => _cluster.Commits.Membership is not null && _cluster.HasMajority(node => !_faulty.Contains(node));
}
