using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Node;
using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Probes;

namespace SimGraph.Replication.Peers;

/// <summary>All accepted connections, and the bounds on them. Thread-safe.</summary>
internal sealed class InboundRegistry(TimeProvider clock, int pendingMax, int clientsMax, TimeSpan ageTimeout, Random ages)
{
    private readonly object _gate = new();

    [LongLived(RetentionReason.OnePerConnection)]
    private readonly SortedDictionary<long, InboundConnection> _all = [];

    [LongLived(RetentionReason.OnePerMachine)]
    private readonly SortedDictionary<NodeId, InboundConnection> _peers = [];

    private long _accepted;
    private int _pending;
    private int _clients;
    private bool _closed;

    /// <summary>Set when the registry is closed and the last client is gone.</summary>
    public EndSignal ClientsGone { get; } = new();

    /// <summary>Registers a connection before its handshake; null if too many handshakes are pending, or the registry is closed.</summary>
    public InboundConnection? TryAdmit(IConnection connection)
    {
        lock (_gate)
        {
            if (_closed || _pending >= pendingMax)
            {
                return null;
            }

            _pending++;
            var admitted = new InboundConnection(connection, ++_accepted, clock, ConnectionAge.Draw(ageTimeout, ages));
            _all.Add(admitted.Number, admitted);
            return admitted;
        }
    }

    /// <summary>
    /// Records that a connection belongs to a peer. Returns that peer's older connection, which it replaces, if there is one.
    /// </summary>
    public InboundConnection? BecomePeer(InboundConnection connection, NodeId peer)
    {
        lock (_gate)
        {
            _peers.Remove(peer, out InboundConnection? replaced);
            _peers.Add(peer, connection);
            connection.Peer = peer;
            _pending--;
            CheckCounts();
            return replaced;
        }
    }

    /// <summary>Records that a connection belongs to a client. False if there are too many clients.</summary>
    public bool TryBecomeClient(InboundConnection connection, ClientLink link)
    {
        lock (_gate)
        {
            if (_closed || _clients >= clientsMax)
            {
                return false;
            }

            _clients++;
            _pending--;
            connection.Client = link;
            CheckCounts();
            return true;
        }
    }

    public void Remove(InboundConnection connection)
    {
        bool clientsGone;
        lock (_gate)
        {
            if (!_all.Remove(connection.Number))
            {
                return;
            }

            Uncount(connection);
            CheckCounts();
            clientsGone = _closed && _clients == 0;
        }

        if (clientsGone)
        {
            ClientsGone.Set();
        }
    }

    /// <summary>Refuses all further connections.</summary>
    public void Close()
    {
        bool clientsGone;
        lock (_gate)
        {
            _closed = true;
            clientsGone = _clients == 0;
        }

        if (clientsGone)
        {
            ClientsGone.Set();
        }
    }

    /// <summary>The open connections, oldest first.</summary>
    public InboundConnection[] ToArray()
    {
        lock (_gate)
        {
            return [.. _all.Values];
        }
    }

    // A connection that is counted twice, or forever, takes up a slot, until eventually none is admitted. Replaced peer connections are no
    // longer counted.
    private void CheckCounts() => Invariant.Check(
        _pending >= 0 && _clients >= 0 && _pending + _clients + _peers.Count <= _all.Count,
        "each connection is counted once, as pending, a client's or a peer's, while it is open");

    private void Uncount(InboundConnection connection)
    {
        if (connection.Client is not null)
        {
            _clients--;
        }
        else if (connection.Peer is not { } peer)
        {
            _pending--;
        }
        else if (_peers.TryGetValue(peer, out InboundConnection? current) && ReferenceEquals(current, connection))
        {
            _peers.Remove(peer);
        }
    }
}
