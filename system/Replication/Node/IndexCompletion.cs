// A client drives the steps of an index build. If the build stands still, because the client has left or its node has crashed, the leader
// takes the remaining steps. The progress is part of the state, so every later leader does the same. Its entries name no index: a
// BuildIndex that follows a concurrent DropIndex in the log would define the index again.

using SimGraph.Cluster.Consensus;
using SimGraph.Runtime.Time;
using SimGraph.Storage.Graph;
using SimGraph.Storage.Log;

namespace SimGraph.Replication.Node;

/// <summary>Makes a leader complete the indexes that clients have abandoned. Called only by the event loop.</summary>
internal sealed class IndexCompletion(ReplicaParts parts)
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(5);

    private readonly ConsensusCore _core = parts.Core;
    private IndexState? _watched;
    private TimeSpan _dueAt;
    private LogPosition? _step;

    public void Continue(in AppliedState applied)
    {
        IndexState? index = _core.Role == ConsensusRole.Leader ? applied.UnfinishedIndex : null;
        if (index?.Definition != _watched?.Definition || (_step is null && index?.BuiltTo != _watched?.BuiltTo))
        {
            (_watched, _dueAt, _step) = (index, parts.Clock.Elapsed() + Patience, null);
        }

        if (index is null || parts.Clock.Elapsed() < _dueAt || (_step?.Term == _core.Term && _step?.Index > applied.Position.Index))
        {
            return;
        }

        if (!_core.IsHandingOver && parts.Peers.FindOlder(_core.Membership) is null
            && _core.TryPropose(LogEntryKind.IndexStep, default, out LogPosition position))
        {
            _step = position;
            parts.Probes.Reachable("repl.index-continued");
        }
    }
}
