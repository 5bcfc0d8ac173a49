using SimGraph.Cluster.Consensus;
using SimGraph.Properties.Consensus;
using SimGraph.Properties.Consensus.Search.Closure;
using SimGraph.Replication.Node;
using SimGraph.Replication.Peers;
using SimGraph.Replication.StateMachine;
using SimGraph.Storage.Log;
using Xunit;

namespace SimGraph.Tests.Cluster;

/// <summary>Records the turns of one real node, across its restarts, as inputs of the closure search.</summary>
/// <param name="node">The node.</param>
/// <param name="turns">Receives the turns of all nodes, in the order of their Readys.</param>
internal sealed class TurnRecorder(NodeId node, List<RecordedTurn> turns) : IReplicaObserver, ITurnObserver
{
    private RecordedTurn _next = new(node);
    private ulong? _lastAsLeader;

    /// <summary>The turn whose Ready was taken last.</summary>
    public RecordedTurn? Latest { get; private set; }

    public void Started(HardState hard, LogPosition last, ReplicatedStateMachine state)
    {
        // A write may be durable although the node crashed before it learned that.
        Latest?.IsUnwritten &= (hard.Term, last) != (Latest.View.Term, Latest.View.Last);
        (Latest, _lastAsLeader) = (null, null);
        _next = new RecordedTurn(node) { Inputs = { (new Input(ClosureInputKind.Crash), true) } };
    }

    public void Handled(ConsensusCore core, in ReplicaEvent occurred)
    {
        AddWrites(core);
        if (occurred.Kind == ReplicaEventKind.Message)
        {
            Add(core, new Input(ClosureInputKind.Receive, Message: occurred.Message));
        }
        else if (occurred.Kind == ReplicaEventKind.Query && core.Role == ConsensusRole.Leader)
        {
            Add(core, new Input(ClosureInputKind.Read));
        }
    }

    public void Ticked(ConsensusCore core)
    {
        bool stepsDown = _lastAsLeader is not null && core.Role != ConsensusRole.Leader;
        MessageKind? sent = CoreInternals.Outbox(core).LastOrDefault()?.Kind;
        AddWrites(core);
        if (stepsDown || sent == MessageKind.PreVoteRequest)
        {
            Add(core, new Input(ClosureInputKind.Timeout));
        }
        else if (sent == MessageKind.Heartbeat)
        {
            Add(core, new Input(ClosureInputKind.Heartbeat));
        }
    }

    public void Reported(ConsensusCore core, NodeId peer, PeerReport report)
    {
        if (report.Unreachable && core.Role == ConsensusRole.Leader)
        {
            Add(core, new Input(ClosureInputKind.Unreachable, peer.Value));
        }
    }

    public void Taken(ConsensusCore core, Ready ready)
    {
        (Latest, _next) = (_next, new RecordedTurn(node));
        Latest.View = RecordedTurn.ViewOf(core);
        Latest.IsUnwritten = ready.Hard is not null || ready.Entries.Count > 0;
        turns.Add(Latest);
    }

    public void Sent(ConsensusMessage message) => (Latest!.IsUnwritten ? Latest.SentBeforeFlush : Latest.SentAfterFlush).Add(message);

    public void LogPersisted(LogPosition? start, IReadOnlyList<LogEntry> entries) => Latest?.IsUnwritten = false;

    public void RoleChanged(ConsensusRole role, ulong term, NodeId? leader)
    {
    }

    public void Committed(LogEntry entry)
    {
    }

    public void Applied(LogEntry entry, ReplicatedStateMachine state)
    {
    }

    public void StateFlushed(LogPosition position)
    {
    }

    public void SnapshotInstalled(LogPosition position, ReplicatedStateMachine state) => Assert.Fail("snapshots are not recorded");

    private void Add(ConsensusCore core, Input input)
    {
        Assert.False(Latest is { IsUnwritten: true }, "the search gives a node no input while it writes");
        _next.Inputs.Add((input, NodeDriver.HasLiveLeader(core)));
    }

    /// <summary>The search has no identities of data folders, so the entries that record them count as writes too.</summary>
    private void AddWrites(ConsensusCore core)
    {
        ulong? last = core.Role == ConsensusRole.Leader ? core.Last.Index : null;
        for (ulong? index = _lastAsLeader; index < last; index++)
        {
            Add(core, new Input(ClosureInputKind.Write));
        }

        _lastAsLeader = last;
    }
}
