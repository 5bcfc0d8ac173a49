// Checks one running service against the ground truth. The service must not:
// - report a process as healthy that cannot have answered within the failure timeout, because it had ended or their link was cut.
//   This catches gossip about dead members, stale answers and clock jumps;
// - report a member that has answered as dead, if no fault has touched either process or their link since;
// - omit itself, or report itself as anything but alive;
// - return to an older epoch or revision, or accept another machine with the epoch of a member that has answered it;
// - keep a silent member forever;
// - send events to its observer that contradict its members, or any event after the stop.

using SimGraph.Cluster.Consensus;
using SimGraph.Cluster.Discovery;
using SimGraph.Replication.Discovery;
using SimGraph.Runtime.Probes;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Discovery;

internal sealed class DiscoveryWatch(
    World world, IProbes probes, DiscoveryTruth truth, Machine machine, DiscoveryPlan plan, DiscoveryOptions options)
    : IDiscoveryObserver
{
    /// <summary>Allows for four ticks of the service, and for a busy scheduler.</summary>
    private static readonly TimeSpan NotificationTimeout = TimeSpan.FromSeconds(1);

    private readonly SortedDictionary<NodeId, MemberState> _notified = [];
    private readonly SortedDictionary<NodeId, ulong> _epochs = [];
    private readonly SortedDictionary<NodeId, MemberRecord> _answered = [];
    private readonly SortedDictionary<NodeId, MemberRecord> _updated = [];
    private readonly SortedDictionary<NodeId, (MemberState? Shown, TimeSpan Since)> _unnotified = [];
    private TimeSpan _pausedUntil = TimeSpan.MinValue / 2;
    private readonly TimeSpan _failureAfter = plan.Table.FailureAfter;
    private readonly bool _mayDropEvents = plan.Options.Any(static option => option.Name == DiscoveryOptionRanges.EventsMax);
    private TimeSpan _checkedAt;
    private DiscoveryService? _service;
    private NodeId? _forgotten;
    private bool _hasDroppedEvents;

    /// <summary>True once a stop has returned.</summary>
    public bool HasStopped { get; set; }

    /// <summary>A starved task of the service misses its ticks, as in a pause.</summary>
    private bool IsHeldBack => machine.IsPaused || machine.Process is { IsStarving: true };

    public void Begin(DiscoveryService service)
    {
        _service = service;
        world.ToleratedDelay = SuspectedMembers.ToleratedDelay(options);
    }

    /// <summary>The program forgets a dead member, whose death the observer may not have received yet.</summary>
    public void ExpectRemoval(NodeId node) => _forgotten = node;

    public void Changed(MemberEvent change)
    {
        if (HasStopped)
        {
            world.Fail(
                ViolationClass.Leak, "leak.callback-after-stop",
                $"{machine.Name} called its observer ({change.Kind}) after StopAsync had returned");
        }

        // The member list changes before its events are queued, so after a gap it does not show which event comes next.
        _hasDroppedEvents |= _mayDropEvents && change.Kind == MemberEventKind.Overflow;
        if (!_hasDroppedEvents)
        {
            CheckEvent(change);
        }
    }

    private void CheckEvent(MemberEvent change)
    {
        NodeId node = change.Record.Node;
        bool isKnown = _notified.TryGetValue(node, out MemberState state);
        CheckRevision(change);
        switch (change.Kind)
        {
            case MemberEventKind.Joined:
                Check(!isKnown, "discovery.told-twice", change);
                _notified[node] = MemberState.Unheard;
                break;
            case MemberEventKind.Alive:
                Check(isKnown && state != MemberState.Alive, "discovery.told-out-of-order", change);
                Probe(state == MemberState.Dead, "discovery.member-came-back");
                _notified[node] = MemberState.Alive;
                break;
            case MemberEventKind.Suspect:
                Check(isKnown && state != MemberState.Suspect, "discovery.told-out-of-order", change);
                _notified[node] = MemberState.Suspect;
                break;
            case MemberEventKind.Dead:
                Check(isKnown && state != MemberState.Dead, "discovery.told-out-of-order", change);
                Probe(true, "discovery.member-died");
                _notified[node] = MemberState.Dead;
                break;
            case MemberEventKind.Removed:
                bool isLiving = state is MemberState.Alive or MemberState.Suspect && node != _forgotten;
                Check(isKnown && !isLiving, "discovery.living-removed", change);
                Probe(true, "discovery.member-removed");
                _notified.Remove(node);

                // Another machine may take the identity of a forgotten member.
                _answered.Remove(node);
                break;
            case MemberEventKind.Restarted or MemberEventKind.AddressChanged:
                Check(isKnown, "discovery.told-out-of-order", change);
                Probe(change.Kind == MemberEventKind.AddressChanged, "discovery.address-changed");
                _notified[node] = MemberState.Unheard;
                break;
            case MemberEventKind.Fenced:
                Probe(
                    true, change.Reason.Contains("stale", StringComparison.Ordinal) ? "discovery.stale-fenced" : "discovery.rival-fenced");
                break;
            case MemberEventKind.SelfFenced:
                Probe(true, "discovery.self-fenced");
                break;
        }
    }

    /// <summary>Checks the current members.</summary>
    public void CheckMembers()
    {
        _pausedUntil = IsHeldBack ? world.Now : _pausedUntil;
        MemberSnapshot members = _service!.Members!;
        if (members.All.Count > plan.MembersMax)
        {
            Fail("discovery.table-too-large", $"knows {members.All.Count} members, and may know {plan.MembersMax}");
        }

        CheckSelf(members);
        SuspectedMembers.Check(machine.Process!, members, options, (record, since) =>
            truth.Find(record) is { } process && process.StartedAt < since ? process.Incarnation : null);
        foreach (ObservedMember member in members.All)
        {
            if (member.Node != members.Self)
            {
                CheckMember(member, members.At);
            }
        }

        if (!_hasDroppedEvents)
        {
            CheckNotifications(members);
        }

        _checkedAt = members.At;
    }

    private void CheckRevision(MemberEvent change)
    {
        MemberRecord record = change.Record;
        if (change.Kind is MemberEventKind.Joined or MemberEventKind.Updated or MemberEventKind.Restarted or MemberEventKind.AddressChanged)
        {
            bool isOlder = change.Kind == MemberEventKind.Updated && _updated.TryGetValue(record.Node, out MemberRecord? before)
                && before.IsSameProcess(record) && record.Revision < before.Revision;
            Check(!isOlder, "discovery.revision-went-back", change);
            _updated[record.Node] = record;
        }
    }

    private void CheckSelf(MemberSnapshot members)
    {
        ObservedMember? self = members.Find(members.Self);
        if (self is not { State: MemberState.Alive } || self.LastHeard != members.At || !members.Healthy.Contains(self))
        {
            Fail("discovery.not-alive-to-itself", $"sees itself as {self?.State.ToString() ?? "unknown"}");
        }

        // A node whose peers are all dead has no quorum, but a node without peers has one.
        if (members.HasQuorum != (members.Healthy.Count > members.All.Count / 2))
        {
            Fail("discovery.quorum", $"counts {members.Healthy.Count} of {members.All.Count} and reports quorum {members.HasQuorum}");
        }
    }

    private void CheckMember(ObservedMember member, TimeSpan now)
    {
        MemberRecord record = member.Record;
        if (_epochs.TryGetValue(member.Node, out ulong epoch) && record.Epoch < epoch)
        {
            Fail("discovery.epoch-went-back", $"node {member.Node}: epoch {record.Epoch} after {epoch}");
        }

        _epochs[member.Node] = record.Epoch;
        if (machine.Process is { IsStarving: true } && member.KnownSince >= _checkedAt)
        {
            // The member is new to the table, and the event that reports its earlier removal may be held back.
            _answered.Remove(member.Node);
        }

        if (member.LastHeard is not null)
        {
            if (!_mayDropEvents && _answered.TryGetValue(member.Node, out MemberRecord? before)
                && before.Epoch == record.Epoch && !before.IsSameProcess(record))
            {
                Fail(
                    "discovery.identity-changed-hands",
                    $"node {member.Node}, epoch {epoch}: {record.DiscoveryAddress} after {before.DiscoveryAddress}");
            }

            _answered[member.Node] = record;
        }

        if (member.IsHealthy)
        {
            CheckHealthy(member, now);
        }

        TimeSpan silence = now - (member.LastHeard ?? member.KnownSince);
        if (silence > plan.ExpireAfter + NotificationTimeout && world.Now - _pausedUntil > NotificationTimeout)
        {
            Fail("discovery.never-expires", $"node {member.Node} is silent for {silence.TotalSeconds:0.###} s and still known");
        }
    }

    private void CheckHealthy(ObservedMember member, TimeSpan now)
    {
        if (truth.Find(member.Record) is not { } process)
        {
            Fail(
                "discovery.nobody-is-healthy",
                $"node {member.Node}, epoch {member.Record.Epoch} at {member.Record.DiscoveryAddress} has never run");
            return;
        }

        long clock = machine.Clock.MonotonicTicks;
        if (truth.SilentSince(machine, process) is { } since && clock - since >= _failureAfter.Ticks)
        {
            string silence = new TimeSpan(clock - since).TotalSeconds.ToString("0.###", System.Globalization.CultureInfo.InvariantCulture);
            Fail(
                "discovery.dead-look-alive",
                $"node {member.Node}, epoch {member.Record.Epoch} is {member.State}, though it cannot have answered for {silence} s; last "
                    + $"answered {(now - member.LastHeard)?.TotalSeconds:0.###} s ago");
        }
    }

    /// <summary>The observer's events may lag the members only briefly.</summary>
    private void CheckNotifications(MemberSnapshot members)
    {
        foreach (NodeId node in members.All.Select(static member => member.Node).Concat(_notified.Keys).Where(node => node != members.Self)
            .Distinct().ToArray())
        {
            MemberState? shown = members.Find(node)?.State;
            MemberState? told = _notified.TryGetValue(node, out MemberState state) ? state : null;
            if (IsHeldBack || shown == told)
            {
                _unnotified.Remove(node);
                continue;
            }

            if (!_unnotified.TryGetValue(node, out (MemberState? Shown, TimeSpan Since) untold) || untold.Shown != shown)
            {
                _unnotified[node] = untold = (shown, world.Now);
            }

            if (world.Now - untold.Since > NotificationTimeout)
            {
                Fail("discovery.not-told", $"the observer missed that node {node} is {shown?.ToString() ?? "forgotten"}, which the "
                    + "members have shown for a second");
            }
        }
    }

    private void Check(bool condition, string name, MemberEvent change)
    {
        if (!condition)
        {
            Fail(name, $"reported {change.Kind} for node {change.Record.Node}, epoch {change.Record.Epoch}");
        }
    }

    private void Probe(bool condition, string name)
    {
        if (condition)
        {
            probes.Reachable(name);
        }
    }

    private void Fail(string name, string message) => world.Fail(ViolationClass.Safety, name, $"{machine.Name} {message}");
}
