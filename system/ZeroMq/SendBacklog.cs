// NetMQ limits the queue of each peer by a number of messages, so the queues of many slow peers can exceed any heap. It does not report
// their sizes. But it queues only for a connection that is full, so a connection with room has taken everything that was sent before. If
// those that stay full are closed, all queued messages are among the most recent ones. A peer that is closed connects again.

namespace SimGraph.ZeroMq;

/// <summary>Limits the bytes that a socket has queued for all of its accepted peers together. On the owner thread only.</summary>
/// <param name="bytesMax">A peer is disconnected if its connection stays full while the socket sends about this much.</param>
internal sealed class SendBacklog(long bytesMax)
{
    private const int ChecksMax = 4;

    private readonly Dictionary<object, Peer> _peers = [];
    private long _uncheckedBytes;

    public void Add(object connection, Func<bool> isFull, Action disconnect) => _peers[connection] = new Peer(isFull, disconnect);

    public void Remove(object connection) => _peers.Remove(connection);

    public void Clear() => _peers.Clear();

    /// <summary>Called before a message is queued, so that the message itself does not make a connection look full.</summary>
    public void Check()
    {
        if (_uncheckedBytes < bytesMax / ChecksMax)
        {
            return;
        }

        _uncheckedBytes = 0;
        foreach (Peer peer in _peers.Values)
        {
            peer.FullChecks = peer.IsFull() ? peer.FullChecks + 1 : 0;
            if (peer.FullChecks == ChecksMax)
            {
                peer.Disconnect();
            }
        }
    }

    public void Queued(long bytes) => _uncheckedBytes += bytes;

    private sealed record Peer(Func<bool> IsFull, Action Disconnect)
    {
        public int FullChecks { get; set; }
    }
}
