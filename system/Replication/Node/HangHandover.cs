// Heartbeats do not wait for the state, so followers never notice a leader whose state hangs. The leader must notice it: it has entries to
// apply, queries to answer or a snapshot to read, and makes no progress. A slow or busy leader makes some, and stays.
//
// Replicas apply the same entries, so they often stall together. A stalled node therefore declines to take over, and the leader stays.

using Microsoft.Extensions.Logging;
using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Peers;

namespace SimGraph.Replication.Node;

/// <summary>Makes a leader hand over when its state hangs. Called only by the event loop.</summary>
internal sealed partial class HangHandover(ReplicaParts parts, StateWorker state, QueryRunner queries)
{
    private readonly ConsensusCore _core = parts.Core;
    private readonly long _limitTicks = (long)Math.Ceiling(parts.Options.HangLimit / parts.Options.TickInterval);
    private readonly StallCounter _applying = new();
    private readonly StallCounter _querying = new();
    private long _stalledTicks;
    private long _pauseTicks;
    private bool _hasBegun;

    /// <summary>Half the limit is enough, because a follower meets a stall that all replicas share later than its leader.</summary>
    public bool IsUnfitToLead => _stalledTicks >= _limitTicks / 2;

    public bool IsStalled => _stalledTicks >= _limitTicks;

    public void Pass(int ticks)
    {
        if (ticks == 0)
        {
            return;
        }

        _stalledTicks = Math.Max(
            _applying.Observe(ticks, state.IsBusy, state.Applied.Position.Index),
            _querying.Observe(ticks, queries.Open.Count > 0, queries.Completed));
        foreach (PeerSender sender in parts.Peers.Senders)
        {
            _stalledTicks = Math.Max(_stalledTicks, (long)(sender.SnapshotReadTime / parts.Options.TickInterval));
        }

        if (_stalledTicks < _limitTicks || _core.Role != ConsensusRole.Leader)
        {
            _pauseTicks = 0;
            _hasBegun = false;
        }
        else if (!_core.IsHandingOver)
        {
            HandOver(ticks);
        }
    }

    // A handover blocks writes, which may still work, so there is a pause between two attempts.
    private void HandOver(int ticks)
    {
        _pauseTicks -= ticks;
        if (_hasBegun)
        {
            _hasBegun = false;
            _core.ResignIfWithoutSuccessor();
        }
        else if (_pauseTicks <= 0 && _core.TryBeginHandover())
        {
            _hasBegun = true;
            _pauseTicks = _limitTicks;
            LogHang(parts.Logger, parts.Options.Self, (parts.Options.TickInterval * _stalledTicks).TotalSeconds);
        }
    }

    [LoggerMessage(EventId = 5020, Level = LogLevel.Warning,
        Message = "Node {Node} tries to hand over: work on its state has made no progress for {Seconds:0} s; check its disk")]
    private static partial void LogHang(ILogger logger, NodeId node, double seconds);
}
