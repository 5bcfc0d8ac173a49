using Microsoft.Coyote.Runtime;
using SimGraph.Cluster.Consensus;
using SimGraph.Coyote.Platform;
using SimGraph.Http.Changes;
using SimGraph.Query;
using SimGraph.Replication;
using SimGraph.Replication.Node;
using SimGraph.Replication.StateMachine;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Storage.Graph;
using SimGraph.Storage.Log;
using SimGraph.Storage.Lsm;
using Xunit;

namespace SimGraph.Coyote.Tests.Nodes;

/// <summary>
/// A machine that runs a real node, and reports its decisions to the checkers. It can start again on the same files. After a crash,
/// another object takes its place.
/// </summary>
internal sealed class ClusterMember(CoyotePlatform machine, ReplicaOptions options, ClusterHistory history, ClusterLinks? links)
    : ReplicaTap(inner: null)
{
    private const int GraphNodesMax = 100;
    private ReplicaNode? _node;
    private ReplicatedStateMachine? _state;

    internal NodeId Id => options.Self;

    internal NetworkAddress Address => options.Address;

    internal ReplicaNode Node => _node ?? throw new InvalidOperationException($"{machine.MachineName} has not started");

    internal LogPosition LastApplied { get; private set; }

    internal ulong LastPersisted => State.Persisted;

    internal NodeFingerprint State
    {
        get;
        private set
        {
            field = value;
            if (!HasCrashed)
            {
                history.Changed(Id.Value, value);
            }
        }
    }

    /// <summary>Whether a backup, a transfer or a query holds a snapshot of the state.</summary>
    internal bool IsFrozen => _state?.Unreleased.Snapshots > 0;

    /// <summary>Receives the changes of the graph from the next start on.</summary>
    internal IGraphChangeSink? Changes { get; set; }

    internal CoyoteDisk Disk => machine.Files;

    /// <summary>Whether the process counts as dead. Nothing that it still does may reach a checker, a disk or another machine.</summary>
    internal bool HasCrashed { get; private set; }

    public override void Started(HardState hard, LogPosition last, ReplicatedStateMachine state)
    {
        Report(checkers => checkers.Elections.Restarted(Id, hard));
        Report(checkers => checkers.Commits.Restarted(Id, last, state));
        MemberLife life = State.Life == MemberLife.Starting ? MemberLife.Running : State.Life;
        State = State with { Life = life, Term = hard.Term, Persisted = last.Index };
        Observe(state);
    }

    public override void MembershipChanged(Membership membership, ulong index) =>
        Report(checkers => checkers.Memberships.Follow(Id, membership, index));

    public override void Acknowledged(LogPosition position, WriteAcknowledgement acknowledgement) =>
        Report(checkers => checkers.Acknowledgements.Acknowledged(Id, position, acknowledgement));

    public override void Committed(LogEntry entry) => Report(checkers => checkers.Commits.Committed(Id, entry));

    public override void StateFlushed(LogPosition position) => Report(checkers => checkers.Commits.StateFlushed(Id, position));

    public override void Applied(LogEntry entry, ReplicatedStateMachine state)
    {
        Report(checkers => checkers.Commits.Applied(Id, entry, state));
        Observe(state);
    }

    public override void SnapshotInstalled(LogPosition position, ReplicatedStateMachine state)
    {
        Report(checkers => checkers.Commits.SnapshotInstalled(Id, position, state));
        Observe(state);
    }

    public override void LogPersisted(LogPosition? start, IReadOnlyList<LogEntry> entries)
    {
        Report(checkers => checkers.Logs.Persisted(Id, start, entries));
        State = State with { Persisted = entries.Count > 0 ? entries[^1].Index : LastPersisted };
    }

    public override void RoleChanged(ConsensusRole role, ulong term, NodeId? leader)
    {
        Report(checkers => checkers.Elections.RoleChanged(Id, role, term, leader));
        State = State with { Role = role, Term = term, Leader = leader?.Value ?? 0 };
    }

    internal Task StartAsync()
    {
        State = State with { Life = MemberLife.Starting, Role = ConsensusRole.Follower, Leader = 0 };
        IPlatform platform = links is null ? machine : new FencedPlatform(machine, links, () => HasCrashed);
        _node = new ReplicaNode(platform, options, Changes is null ? this : new ChangeTap(Changes, this)).TellToFound();
        return _node.StartAsync(CancellationToken.None);
    }

    /// <summary>Cuts the power in a single step, and returns the member that takes over the files. The caller stops this one.</summary>
    /// <param name="rebooted">The same machine, with an empty disk.</param>
    /// <param name="keepsWrites">Decides for a file whether its unflushed writes survive.</param>
    internal ClusterMember Crash(CoyotePlatform rebooted, Func<bool> keepsWrites)
    {
        State = State with { Life = MemberLife.Stopped, Role = ConsensusRole.Follower, Leader = 0 };
        HasCrashed = true;
        if (Disk.CopyAfterPowerLoss(rebooted.Files, keepsWrites))
        {
            history.Note(NodeFaultInjector.LostWrites);
        }

        return new ClusterMember(rebooted, options, history, links);
    }

    /// <summary>Checks for leftovers as soon as the stop returns, before a late task has time to end.</summary>
    internal async Task StopAsync()
    {
        State = State.Life == MemberLife.Stopped ? State : State with { Life = MemberLife.Stopping };
        await Node.StopAsync();
        State = State with { Life = MemberLife.Stopped, Role = ConsensusRole.Follower, Leader = 0 };
        machine.AssertStopped();
        await Node.Completion;
    }

    /// <summary>Whether it has applied a membership that records the data folder of a member.</summary>
    internal bool KnowsFolderOf(ClusterMember other) => _state?.Membership?.Find(other.Id) is { Incarnation: not 0 };

    internal void AssertReleased() => Assert.False(IsFrozen, $"a snapshot of the state outlives the stop of {machine.MachineName}");

    internal async Task CheckWritesAsync()
    {
        GraphStore graph = Node.Graph!;
        using LsmSnapshot at = graph.TakeSnapshot();
        NodePage page = await graph.ListNodesAsync(default, new ElementId(ulong.MaxValue), GraphNodesMax, at, CancellationToken.None);
        history.CheckWrites(page.Nodes);
    }

    // A checker expects to run alone, and calls code of the database that has scheduling points.
    private void Report(Action<ClusterCheckers> report)
    {
        if (!HasCrashed)
        {
            SchedulingPoint.Suppress();
            report(history.Checkers);
            SchedulingPoint.Resume();
        }
    }

    private void Observe(ReplicatedStateMachine state)
    {
        _state = state;
        LastApplied = state.Applied;
        State = State with { Applied = LastApplied.Index };
    }
}
