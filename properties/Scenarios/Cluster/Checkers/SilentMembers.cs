// A member that has returned is as good as dead until its leader reaches it. The checks of progress wait much longer than that may take,
// and notice nothing while the others are a quorum. So this checks the leader's side, which no fault of the member or the link excuses.

using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Node;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;
using SimGraph.Simulation.Phases;

namespace SimGraph.Properties.Cluster.Checkers;

/// <summary>Checks that a leader keeps dialling a silent member, and gives up a connection that brings no answers.</summary>
internal sealed class SilentMembers(ClusterNode leader, ClusterUnderTest cluster)
{
    private const string Rule = "a leader keeps trying to reach each member.";

    private readonly Dictionary<NodeId, (TimeSpan SilentSince, TimeSpan TriedAt)> _silent = [];

    private World World => cluster.World;

    /// <summary>Call it at each tick of the node.</summary>
    public void Check(ConsensusCore core)
    {
        foreach (ClusterNode member in cluster.Nodes)
        {
            // A leader that is told a wrong address must try that one.
            if (core.IsSilent(member.Id) && core.Membership.Find(member.Id)?.Address == member.Options.AdvertisedAddress?.ToString())
            {
                Check(member);
            }
            else
            {
                _silent.Remove(member.Id);
            }
        }
    }

    private void Check(ClusterNode member)
    {
        ReplicaOptions options = leader.Options;
        NetworkLink link = World.Network.LinkBetween(leader.Machine, member.Machine);
        SimulatedConnection[] dialled =
        [
            .. World.Network.HostOf(leader.Machine).SnapshotEnds()
                .Where(end => end is { IsServer: false, IsOpen: true } && end.RemoteAddress.Host == member.Machine.Name),
        ];
        (TimeSpan silentSince, TimeSpan triedAt) = _silent.GetValueOrDefault(member.Id, (World.Now, World.Now));
        triedAt = dialled.Length > 0 || link.Connects > 0 ? World.Now : new[] { triedAt, TimeSpan.FromTicks(link.ConnectEndedAt) }.Max();
        _silent[member.Id] = (silentSince, triedAt);
        if (IsOverdue(triedAt, options.ReconnectDelayMax))
        {
            Fail("replication.member-not-dialled", $"has not dialled n{member.Id}", triedAt, options.ReconnectDelayMax);
        }

        // The clients of a member use the same port.
        TimeSpan limit = new[] { options.WriteLimit + options.PingInterval, cluster.ClientOfServer.RequestLimit }.Max();
        foreach (SimulatedConnection end in dialled.Where(end => end.RemoteAddress == member.Options.AdvertisedAddress))
        {
            TimeSpan since = new[] { silentSince, World.Now - end.SilenceAtLastWrite }.Max();
            if (IsOverdue(since, limit))
            {
                Fail("liveness.silent-connection-used", $"writes on a connection to n{member.Id} that has not answered", since, limit);
            }
        }
    }

    /// <summary>The leader needs a heartbeat to send, looks at its connections only now and then, and may have a slow clock.</summary>
    private bool IsOverdue(TimeSpan since, TimeSpan limit) => World.Now - since > (limit * 1.25) + leader.Options.ElectionTimeout
        && Health.IsUndisturbed(leader.Machine.Process!, since, Disturbance.OfBackground);

    private void Fail(string name, string problem, TimeSpan since, TimeSpan limit) => World.Fail(
        ViolationClass.Liveness, name,
        FormattableString.Invariant(
            $"n{leader.Id} {problem} for {(World.Now - since).TotalSeconds:0.###} s, although its limit is {limit.TotalSeconds:0.###} s"),
        Rule);
}
