// Commands that are in the log and wait to be applied. A proposed command is answered with a result or with "outcome unknown", never with a
// failure that could turn out to be a success.
//
// Concurrency model: the event loop adds writes and releases lost ones; the state worker answers the applied ones. Each dequeues a write
// under the lock, and answers it outside the lock.

using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Wire;
using SimGraph.Storage.Log;

namespace SimGraph.Replication.Node;

/// <summary>Writes that wait to be applied, in log order. Thread-safe.</summary>
internal sealed class PendingWrites(PendingAcknowledgements acknowledgements)
{
    private readonly object _gate = new();
    private readonly Queue<PendingWrite> _writes = new();
    private volatile byte[] _hint = LeaderHint.Encode(null);

    public int Count
    {
        get
        {
            lock (_gate)
            {
                return _writes.Count;
            }
        }
    }

    public PendingWrite? Oldest
    {
        get
        {
            lock (_gate)
            {
                return _writes.TryPeek(out PendingWrite write) ? write : null;
            }
        }
    }

    /// <summary>The leader hint sent to clients.</summary>
    public byte[] Hint
    {
        set => _hint = value;
    }

    public void Add(in PendingWrite write)
    {
        lock (_gate)
        {
            _writes.Enqueue(write);
        }
    }

    /// <summary>Answers the command at the position of an applied entry.</summary>
    public void OnApplied(LogEntry entry, ReadOnlyMemory<byte> result)
    {
        while (TryTakeUpTo(entry.Index, out PendingWrite write))
        {
            if (write.Position.Index < entry.Index)
            {
                write.Client.Reply(write.RequestId, ResponseStatus.OutcomeUnknown, _hint);
            }
            else if (write.Position.Term != entry.Term)
            {
                // Another entry is committed in its place, so this one never will be.
                write.Client.Reply(write.RequestId, ResponseStatus.NotLeader, _hint);
            }
            else if (write.ByAll)
            {
                acknowledgements.AwaitAll(write, result);
            }
            else if (entry.Kind == LogEntryKind.Membership)
            {
                write.Client.Reply(write.RequestId, ResponseStatus.Done, Describe(entry));
            }
            else
            {
                acknowledgements.ReplyApplied(write, result);
            }
        }
    }

    /// <summary>
    /// Reports an unknown outcome for commands proposed in a term that this node no longer leads. Their clients retry at the next leader.
    /// </summary>
    /// <param name="ledTerm">The term that this node leads; null if it leads none.</param>
    public void ReleaseLost(ulong? ledTerm)
    {
        while (TryTakeLost(ledTerm, out PendingWrite write))
        {
            write.Client.Reply(write.RequestId, ResponseStatus.OutcomeUnknown, _hint);
        }
    }

    private static byte[] Describe(LogEntry entry) =>
        new AdministrationAnswer(entry.Index, Membership.Decode(entry.Payload.Span)).Encode();

    private bool TryTakeUpTo(ulong index, out PendingWrite write)
    {
        lock (_gate)
        {
            return _writes.TryPeek(out write) && write.Position.Index <= index && _writes.TryDequeue(out write);
        }
    }

    private bool TryTakeLost(ulong? ledTerm, out PendingWrite write)
    {
        lock (_gate)
        {
            return _writes.TryPeek(out write) && write.Position.Term != ledTerm && _writes.TryDequeue(out write);
        }
    }
}
