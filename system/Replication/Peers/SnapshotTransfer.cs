using SimGraph.Cluster.Consensus;
using SimGraph.Replication.StateMachine;

namespace SimGraph.Replication.Peers;

/// <summary>
/// A snapshot being sent to a peer: the state first, then the message. It remembers the latest chunk boundaries, so that it can resume
/// where the receiver left off after a broken connection. More boundaries than a connection has chunks in flight would be useless. Used by
/// one task at a time.
/// </summary>
internal sealed class SnapshotTransfer(ConsensusMessage message, FrozenState state, ulong id, int marksMax) : IDisposable
{
    /// <summary>The default number of remembered chunk boundaries.</summary>
    public const int MarksMax = 64;

    private readonly Queue<SnapshotMark> _marks = new();

    /// <summary>Identifies the content and its division into chunks.</summary>
    public ulong Id { get; private set; } = id;

    /// <summary>The InstallSnapshot message to send after the state.</summary>
    public ConsensusMessage Message { get; set; } = message;

    public FrozenState State => state;

    /// <summary>Records the end of a chunk.</summary>
    public void Note(SnapshotMark mark)
    {
        if (_marks.Count == marksMax)
        {
            _marks.Dequeue();
        }

        _marks.Enqueue(mark);
    }

    /// <summary>
    /// The boundary to resume from for a receiver with this length and hash; null if its data is not known to be a prefix of this content.
    /// </summary>
    public SnapshotMark? Find(ulong length, ulong hash)
    {
        if (length == 0)
        {
            return SnapshotMark.Beginning;
        }

        foreach (SnapshotMark mark in _marks)
        {
            if ((ulong)mark.Length == length && mark.Hash == hash)
            {
                return mark;
            }
        }

        return null;
    }

    /// <summary>Restarts the transfer under a new id, which invalidates the data received so far.</summary>
    public void Restart(ulong id)
    {
        Id = id;
        _marks.Clear();
    }

    public void Dispose() => state.Dispose();
}
