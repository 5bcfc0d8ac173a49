// Keeps the received part of a snapshot when its connection breaks, so that the same peer's next connection sends only the rest. One
// snapshot is kept at a time, and it is abandoned when it expires or another one replaces it. Transfers are never mixed: resuming requires
// the same peer, transfer and position.

using SimGraph.Cluster.Consensus;
using SimGraph.Replication.StateMachine;
using SimGraph.Replication.Wire;
using SimGraph.Runtime.Time;

namespace SimGraph.Replication.Peers;

/// <summary>Holds one incomplete snapshot. Thread-safe.</summary>
internal sealed class PartialSnapshot(TimeProvider clock, TimeSpan keepTimeout)
{
    private readonly object _gate = new();
    private NodeId _peer;
    private ulong _transfer;
    private StagedState? _staged;
    private TimeSpan _until;
    private bool _closed;

    /// <summary>Stores an incomplete state and abandons the previous one. After closing, abandons the given state instead.</summary>
    public async Task PutAsync(NodeId peer, ulong transfer, StagedState staged)
    {
        StagedState? surplus;
        lock (_gate)
        {
            surplus = _closed ? staged : _staged;
            if (!_closed)
            {
                (_peer, _transfer, _staged) = (peer, transfer, staged);
                _until = clock.Elapsed() + keepTimeout;
            }
        }

        if (surplus is not null)
        {
            await surplus.AbandonAsync();
        }
    }

    /// <summary>Takes the stored state if it belongs to this transfer; otherwise null.</summary>
    public StagedState? TryTake(NodeId peer, SnapshotHeader header)
    {
        lock (_gate)
        {
            if (_staged is not { } staged || _peer != peer || _transfer != header.Transfer || staged.Position != header.Position)
            {
                return null;
            }

            _staged = null;
            return staged;
        }
    }

    /// <summary>Takes the stored state if it has expired; the caller abandons it.</summary>
    public StagedState? TakeExpired()
    {
        lock (_gate)
        {
            if (_staged is not { } staged || clock.Elapsed() < _until)
            {
                return null;
            }

            _staged = null;
            return staged;
        }
    }

    /// <summary>Abandons the stored state, and any that is stored later.</summary>
    public async Task CloseAsync()
    {
        StagedState? staged;
        lock (_gate)
        {
            _closed = true;
            staged = _staged;
            _staged = null;
        }

        if (staged is not null)
        {
            await staged.AbandonAsync();
        }
    }
}
