using Microsoft.Extensions.Logging;
using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Folder;
using SimGraph.Replication.Wire;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;

namespace SimGraph.Replication.Peers;

/// <summary>What the attempts to connect to a peer have shown. The sender's task reports them, and any thread may read.</summary>
internal sealed class PeerContact(NodeId peer, FolderGuard folders, ILogger logger)
{
    private volatile string? _refusal;
    private volatile bool _isOlder;
    private string? _failure;
    private ulong _emptyFolder;
    private volatile bool _isEstablished;

    /// <summary>False before the first connection, and after a failure until the next connection.</summary>
    public bool IsEstablished => _isEstablished;

    /// <summary>Why the peer has refused this node; null if it has not, or has accepted it since.</summary>
    public string? Refusal => _refusal;

    /// <summary>The incarnation of the peer's data folder, if the latest attempt has found it empty; otherwise 0.</summary>
    public ulong EmptyFolder => Volatile.Read(ref _emptyFolder);

    /// <summary>Whether the peer's program, when it last answered, did not know every kind of log entry.</summary>
    public bool IsOlder => _isOlder;

    public void Dialled(Fallible<DialledConnection> attempt)
    {
        if (attempt.Failure is null && attempt.Value.Node == peer.Value)
        {
            _isOlder = attempt.Value.Version < HandshakeReply.PeerVersion;
        }

        // A refusal names the folder too. After a final one, the node may not be the peer, but it can still show that the cluster exists.
        FolderClaim? folder = attempt.Failure switch
        {
            null when attempt.Value.Node == peer.Value => attempt.Value.Folder,
            HandshakeRefusedException { IsFinal: false } busy => busy.Folder,
            HandshakeRefusedException { Folder.BelongsToCluster: true } refused => refused.Folder,
            _ => null,
        };
        Volatile.Write(ref _emptyFolder, folder is { BelongsToCluster: false } empty ? empty.Incarnation : 0);
        if (folder is { } claim)
        {
            folders.Meet(peer, claim);
        }
    }

    public void Connected(NetworkAddress address)
    {
        _refusal = null;
        _failure = null;
        _isEstablished = true;
        ReplicationLog.PeerConnected(logger, peer, address);
    }

    /// <summary>Logs a reason once, not on each attempt: nothing may change until an operator intervenes.</summary>
    public void Failed(NetworkAddress? address, Exception? failure)
    {
        _isEstablished = false;
        string reason = failure?.Message ?? "the peer closed the connection";
        if (failure is HandshakeRefusedException { IsFinal: true } && reason != _refusal)
        {
            _refusal = reason;
            ReplicationLog.RefusedByPeer(logger, peer, reason);
        }

        if (reason != _failure)
        {
            _failure = reason;
            ReplicationLog.PeerFailed(logger, peer, address, reason);
        }
    }
}
