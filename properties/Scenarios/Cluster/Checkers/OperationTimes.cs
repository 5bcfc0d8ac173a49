// A client's retry hides a lost request or a missed wake-up, and the checks of progress wait for minutes. So while nothing is wrong, each
// operation must end in a time that follows from the cluster's own timeouts.
//
// The cluster counts as healthy from a success of the client until the next fault. That success shows that the client has found the
// cluster, but not that each member has worked off the earlier faults. So it counts only if every member has caught up, and if each pause
// that those faults have begun is over.

using SimGraph.Replication.Client;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Phases;

namespace SimGraph.Properties.Cluster.Checkers;

/// <summary>Checks how long the operations of one client take, with their retries.</summary>
/// <param name="cluster">The cluster.</param>
/// <param name="client">The machine of the client.</param>
/// <param name="attemptLimit">After this time, the client takes a member for dead, and tries again.</param>
/// <param name="refusingMembers">How many members are configured not to serve this client.</param>
/// <param name="callers">How many callers take turns at the client.</param>
internal sealed class OperationTimes(
    ClusterUnderTest cluster, Machine client, TimeSpan attemptLimit, int refusingMembers = 0, int callers = 1)
{
    public const string Checked = "client.operations-on-healthy-cluster";

    /// <summary>An election timeout holds 16 calls that count as undisturbed. A write may need a connection and a session first.</summary>
    private const int ElectionTimeouts = 2;

    private TimeSpan? _healthySince;
    private ulong _committedBefore;

    private World World => cluster.World;

    private Machine[] Machines => field ??= [client, .. cluster.Nodes.Select(static node => node.Machine)];

    private TimeSpan ElectionTimeout => cluster.Nodes[0].Options.ElectionTimeout;

    /// <summary>After a failure, a tree waits before it flushes again, and a member before it forwards again.</summary>
    private TimeSpan LongestPause => new[] { cluster.Nodes[0].Options.State.Tree.RetryDelay, cluster.ClientOfServer.RetryDelayMax }.Max();

    /// <summary>Call it when an operation ends in any way, unless it has had to wait for all members.</summary>
    public void Ended(TimeSpan begunAt, bool isServed)
    {
        if (_healthySince is not { } since || !IsHealthy(since))
        {
            _healthySince = isServed && HasRecovered(begunAt) ? begunAt : null;
            _committedBefore = cluster.Commits.Newest;
        }
        else if (!Exemptions.HastyClient.AppliesIf(attemptLimit < ElectionTimeout, World))
        {
            World.Count(Checked);
            TimeSpan bound = callers * ((ElectionTimeout * ElectionTimeouts) + PausesOfSearch() + (attemptLimit * refusingMembers));
            if (World.Now - begunAt > bound)
            {
                World.Fail(
                    ViolationClass.Liveness, "liveness.slow-operation",
                    FormattableString.Invariant($"an operation of {client.Name} has taken {(World.Now - begunAt).TotalSeconds:0.###} s, ")
                        + FormattableString.Invariant($"although no fault has touched the cluster since {since.TotalSeconds:0.000} s"),
                    FormattableString.Invariant($"with these timeouts, a healthy cluster answers within {bound.TotalSeconds:0.###} s."));
            }
        }
    }

    /// <summary>The client, or a member that forwards for it, may pause once for each node before it finds the leader.</summary>
    private TimeSpan PausesOfSearch() => new[] { PausesOf(cluster.Client), PausesOf(cluster.ClientOfServer) }.Max();

    private TimeSpan PausesOf(ClientOptions options) => TimeSpan.FromTicks(Enumerable.Range(0, cluster.Nodes.Count)
        .Sum(pause => Math.Min(options.RetryDelayMin.Ticks << pause, options.RetryDelayMax.Ticks)));

    private bool HasRecovered(TimeSpan begunAt) => IsHealthy(begunAt - LongestPause) && Health.HaveRecovered(Machines)
        && cluster.Nodes.All(node => cluster.Commits.AppliedBy(node.Id) >= _committedBefore);

    /// <summary>A leader at one of its limits refuses requests, and others may take the room each time before a client returns.</summary>
    private bool IsHealthy(TimeSpan since) => cluster.Leader is { Office: { } office } leader && office.IsSettled(since)
        && leader.OverloadedAt < since
        && Machines.All(one => one.Process is { } process && Health.IsUndisturbed(process, since, Disturbance.OfBackground)
            && Machines.All(other => Health.AreUndisturbed(one, other, since)));
}
