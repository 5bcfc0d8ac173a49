// A leader that hears a quorum stays in office, and a member that answers is not treated as dead. The consensus scenario checks the
// decisions of the core. This checks all that surrounds it: clocks, queues, connections, and work that must not hold up heartbeats.
//
// A leader and a member are in touch once the member has answered a heartbeat, until the simulator disturbs either of them or their link.
// So the rule holds during faults too, for the nodes that they spare. Work that consensus does not depend on, such as reading the state,
// may lag without any excuse.

using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Node;
using SimGraph.Replication.Peers;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Phases;

namespace SimGraph.Properties.Cluster.Checkers;

/// <summary>Watches the event loop of one process.</summary>
internal sealed class StableLeader(ClusterNode node, ClusterUnderTest cluster, IReplicaObserver inner) : ReplicaTap(inner), ITurnObserver
{
    public const string Checked = "cluster.ticks-in-touch-with-quorum";

    private const string StaysRule = "a leader that hears a quorum stays in office.";
    private const string MemberRule = "a member that answers is not treated as dead.";

    /// <summary>The renewal of a connection takes about this many transmissions in a row, and must fit between two heartbeats.</summary>
    private const int DelaysInRow = 16;

    private readonly Incarnation _process = node.Machine.Process!;
    private readonly TimeSpan _bootedAt = cluster.World.Now;
    private readonly Dictionary<NodeId, Contact> _contacts = [];
    private readonly HashSet<(ulong Term, NodeId Target)> _orderedTransfers = [];
    private readonly SilentMembers _silent = new(node, cluster);
    private ConsensusCore? _core;
    private Membership _members = Membership.Empty;
    private (ulong Term, NodeId? Leader) _last;
    private (ulong Stamp, TimeSpan SentAt) _heartbeat;
    private ulong _termStart;
    private TimeSpan _foundCheckedAt;
    private TimeSpan _unsettledAt;

    private World World => cluster.World;

    private bool Leads => _last.Leader == node.Id;

    /// <summary>Calls and transmissions that take no longer than this cannot add up to an election timeout.</summary>
    public static TimeSpan ToleratedDelay(ReplicaOptions options)
    {
        TimeSpan delay = (options.ElectionTimeout - options.HeartbeatInterval - options.TickInterval) / DelaysInRow;
        return options.Discovery is { } found ? new[] { delay, SuspectedMembers.ToleratedDelay(found.Of(options)) }.Min() : delay;
    }

    /// <summary>Whether it has led the same members since then, has been in touch with all nodes, and has begun no transfer.</summary>
    public bool IsSettled(TimeSpan since) => Leads && _unsettledAt < since;

    public void Handled(ConsensusCore core, in ReplicaEvent occurred)
    {
        Follow(core);
        if (occurred.Kind == ReplicaEventKind.Administration && core.TransferTarget is { } target)
        {
            _orderedTransfers.Add((core.Term, target));
        }
        else if (Leads && occurred.Message is { Kind: MessageKind.HeartbeatResponse } answer
            && (answer.Term, answer.Stamp) == (core.Term, _heartbeat.Stamp) && NodeOf(answer.From).Machine.Process is { } process)
        {
            Contact contact = ContactOf(answer.From);
            (contact.Process, contact.Folder, contact.AskedAt) = (process, occurred.Incarnation, _heartbeat.SentAt);
        }
    }

    public void Ticked(ConsensusCore core)
    {
        if (core.Role == ConsensusRole.PreCandidate && _last.Leader is { } leader && core.Term == _last.Term
            && NodeOf(leader).Office is { Leads: true } office && office._last.Term == core.Term && office.IsInTouch(node.Id))
        {
            Fail("election.leader-taken-for-dead", $"campaigns against n{leader}, {office.Describe(node.Id)}", StaysRule);
        }

        Follow(core);
        _silent.Check(core);
        if (!Leads || core.CommitIndex < _termStart || !cluster.Nodes.All(other => other == node || IsInTouch(other.Id)))
        {
            _unsettledAt = World.Now;
        }

        if (Leads)
        {
            foreach (NodeId member in _contacts.Keys.Where(member => core.IsSilent(member) && IsInTouch(member)).Order())
            {
                Fail("replication.member-taken-for-dead", $"no longer hears n{member}, {Describe(member)}", MemberRule);
            }

            World.Count(Checked, HearsQuorum(core) ? 1 : 0);
        }
    }

    public void Reported(ConsensusCore core, NodeId peer, PeerReport report)
    {
    }

    public void Taken(ConsensusCore core, Ready ready)
    {
        Follow(core);
        if (node.Options.Discovery is { } discovery && World.Now - _foundCheckedAt > discovery.Table.HeartbeatInterval / 2
            && node.Replica!.Found is { } found)
        {
            _foundCheckedAt = World.Now;
            SuspectedMembers.Check(_process, found, discovery.Of(node.Options), (record, since) =>
                NodeOf(record.Node).Office is { } other && other._bootedAt < since ? other._process : null);
        }
    }

    public void Sent(ConsensusMessage message)
    {
        if (message.Kind == MessageKind.Heartbeat && message.Stamp != _heartbeat.Stamp)
        {
            _heartbeat = (message.Stamp, World.Now);
        }
        else if (message.Kind == MessageKind.InstallSnapshot)
        {
            ContactOf(message.To).SnapshotIndex = message.Snapshot.Index;
        }
        else if (message.Kind == MessageKind.TimeoutNow && !MayLeave(_core!) && !_orderedTransfers.Contains((message.Term, message.To))
            && _core!.Membership.Find(message.To)?.Priority <= _core.Membership.Find(node.Id)?.Priority)
        {
            Fail("election.needless-handover", $"hands term {message.Term} over to n{message.To} without a reason", StaysRule);
        }
    }

    /// <summary>A newer term ends a leadership in any case, because a member that is in that term could never follow.</summary>
    private void Follow(ConsensusCore core)
    {
        _core = core;
        if ((core.Term, core.Leader) != _last || core.TransferTarget is not null || !ReferenceEquals(core.Membership, _members))
        {
            _unsettledAt = World.Now;
        }

        FollowAddresses(core.Membership);
        if ((core.Term, core.Leader) == _last)
        {
            return;
        }

        if (Leads && core.Term == _last.Term && HearsQuorum(core) && !MayLeave(core))
        {
            Fail("election.leader-stepped-down", $"gives up term {core.Term}, although no fault keeps it from a quorum", StaysRule);
        }

        (_last, _termStart) = ((core.Term, core.Leader), core.Last.Index);
        _contacts.Clear();
    }

    /// <summary>A node that is told a wrong address must try it. That disturbs the link, until a heartbeat is answered again.</summary>
    private void FollowAddresses(Membership members)
    {
        if (ReferenceEquals(members, _members))
        {
            return;
        }

        foreach (Member member in members.Voters.Concat(members.Learners).Where(one => one.Address != _members.Find(one.Id)?.Address))
        {
            if (NodeOf(member.Id) is var other && member.Address != other.Options.AdvertisedAddress?.ToString())
            {
                World.Network.LinkBetween(node.Machine, other.Machine).NoteFault();
            }
        }

        _members = members;
    }

    /// <summary>Until it has committed an entry, a leader may need more than a quorum.</summary>
    private bool HearsQuorum(ConsensusCore core) => core.CommitIndex >= _termStart
        && core.Membership.Voters.Count(voter => voter.Id == node.Id || IsInTouch(voter.Id)) > core.Membership.Voters.Length / 2;

    /// <summary>Whether it stops, has been removed, or may have a state that has hung for the whole limit.</summary>
    private bool MayLeave(ConsensusCore core)
    {
        TimeSpan limit = node.Options.HangLimit;
        bool mayHang = _process.Disturbances.FirstAt <= (World.Now - (limit * 0.9)).Ticks
            && !Health.IsUndisturbed(_process, World.Now - (limit * 2), Disturbance.OfBackground);
        return _process.IsStopping || !core.Membership.IsVoter(node.Id) || mayHang;
    }

    private bool IsInTouch(NodeId member)
    {
        if (!_contacts.TryGetValue(member, out Contact? contact) || contact.Process is not { } process
            || _core!.Membership.Find(member) is not { } listed || (listed.Incarnation != 0 && listed.Incarnation != contact.Folder))
        {
            return false;
        }

        // A snapshot shares the connection with the heartbeats. Both ends wait for their states, which may lag since an earlier fault.
        (TimeSpan since, Disturbance least) = contact.SnapshotIndex > (_core.MatchOf(member) ?? 0)
            ? (contact.AskedAt - node.Options.HangLimit, Disturbance.OfBackground) : (contact.AskedAt, Disturbance.OfProcess);
        return Health.IsUndisturbed(_process, since, least) && Health.IsUndisturbed(process, since, least)
            && Health.AreUndisturbed(node.Machine, process.Machine, contact.AskedAt);
    }

    private string Describe(NodeId member) => FormattableString.Invariant(
        $"although they exchanged a heartbeat at {_contacts[member].AskedAt.TotalSeconds:0.000} s, and no fault has touched them since");

    private Contact ContactOf(NodeId member) => _contacts.TryGetValue(member, out Contact? known) ? known : _contacts[member] = new();

    private ClusterNode NodeOf(NodeId id) => cluster.Nodes[id.Value - 1];

    private void Fail(string name, string message, string rule) =>
        World.Fail(ViolationClass.Liveness, name, $"n{node.Id} {message}", rule);

    private sealed class Contact
    {
        /// <summary>The process that has answered; null if none has.</summary>
        public Incarnation? Process { get; set; }

        public ulong Folder { get; set; }

        /// <summary>When the leader sent the newest heartbeat that was answered before the next one.</summary>
        public TimeSpan AskedAt { get; set; }

        public ulong SnapshotIndex { get; set; }
    }
}
