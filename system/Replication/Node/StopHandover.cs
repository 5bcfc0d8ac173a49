// A leader hands over before it stops, so that the cluster need not wait for an election timeout. It does not try if the others could not
// continue without it, as when all nodes stop.
//
// Concurrency model: the stop calls WaitAsync, and the event loop does the work. The stop has the timer, because the loop may be waiting
// for a disk that hangs.

using SimGraph.Cluster.Consensus;
using SimGraph.Runtime.Concurrency;

namespace SimGraph.Replication.Node;

/// <summary>The first step of a node's stop.</summary>
internal sealed class StopHandover(ReplicaInbox inbox)
{
    private readonly EndSignal _ended = new();
    private volatile bool _isRequested;
    private volatile bool _leads;
    private bool _hasBegun;

    public bool IsRequested => _isRequested;

    /// <summary>Returns when the node no longer leads, when it has no successor, or after the limit.</summary>
    public async Task WaitAsync(TimeProvider clock, TimeSpan limit)
    {
        _isRequested = true;
        if (_leads && !inbox.IsClosed)
        {
            inbox.Wake();
            await _ended.WaitAsync(clock, limit);
        }
    }

    /// <summary>Called by the loop in each turn.</summary>
    public void Continue(ConsensusCore core)
    {
        _leads = core.Role == ConsensusRole.Leader;
        if (!_isRequested)
        {
            return;
        }

        if (!core.IsReplaceable)
        {
            End();
        }
        else if (!_hasBegun)
        {
            _hasBegun = core.TryBeginHandover();
        }
    }

    /// <summary>Lets the stop continue.</summary>
    public void End() => _ended.Set();
}
