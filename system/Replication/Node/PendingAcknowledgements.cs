// Decides when a write is acknowledged: as soon as it is durable on the leader, when it is applied, or when every member has it. Only the
// response differs; every command takes the same path through the log and the state machine.
//
// An asynchronous write is acknowledged before the state machine has looked up its session. So if this leader's state does not know the
// session, or already knows the request, the write is answered only when it is applied. A client whose session was evicted must learn that,
// or all its later writes would be accepted and then discarded. The same applies while the state lags the log.
//
// Concurrency model: owned by the event loop, except for ReplyApplied and AwaitAll, which the state worker calls. Both queues are ordered
// by position, because one leader proposes in order.

using SimGraph.Cluster.Consensus;
using SimGraph.Replication.StateMachine;
using SimGraph.Replication.Wire;
using SimGraph.Runtime.Probes;
using SimGraph.Runtime.Time;
using SimGraph.Storage.Log;

namespace SimGraph.Replication.Node;

/// <summary>Writes that are acknowledged at some point other than when they are applied.</summary>
internal sealed class PendingAcknowledgements(ReplicaParts parts)
{
    // Bounds the applied writes that an absent member would let pile up until AcknowledgeAllLimit expires.
    private const int AwaitingAllMax = 4096;

    private readonly object _gate = new();
    private readonly Queue<PendingWrite> _unpersisted = new();
    private readonly Queue<AppliedWrite> _awaitingAll = new();
    private long _awaitingAllBytes;

    private ConsensusCore Core => parts.Core;

    private IProbes Probes => parts.Probes;

    public int Waiting
    {
        get
        {
            lock (_gate)
            {
                return _unpersisted.Count + _awaitingAll.Count;
            }
        }
    }

    /// <summary>True if no more writes that require acknowledgement by all members can be accepted.</summary>
    public bool IsFull
    {
        get
        {
            lock (_gate)
            {
                return _awaitingAll.Count >= AwaitingAllMax || _awaitingAllBytes >= parts.Options.InboxBytesMax;
            }
        }
    }

    /// <summary>
    /// Queues a write to be answered as soon as it is durable on this node. False if it must instead be answered when it is applied.
    /// </summary>
    public bool TryAwaitPersisted(in PendingWrite write, ReadOnlyMemory<byte> command)
    {
        if (!IsExpected(command))
        {
            Probes.Reachable("repl.asynchronous-write-of-unknown-session");
            return false;
        }

        _unpersisted.Enqueue(write);
        return true;
    }

    /// <summary>Called when these entries, and so all earlier ones, are durable on this node.</summary>
    public void OnPersisted(IReadOnlyList<LogEntry> entries)
    {
        ulong index = entries.Count == 0 ? 0 : entries[^1].Index;
        while (_unpersisted.TryPeek(out PendingWrite write) && write.Position.Index <= index && Leads(write.Position))
        {
            _unpersisted.Dequeue();
            Probes.Reachable("repl.accepted-before-replicated");
            parts.Observer?.Acknowledged(write.Position, WriteAcknowledgement.Asynchronous);
            write.Client.Reply(write.RequestId, ResponseStatus.Accepted, AcceptedPosition.Encode(write.Position));
        }
    }

    /// <summary>Replies to an applied write with its result. Callable from any task.</summary>
    public void ReplyApplied(in PendingWrite write, ReadOnlyMemory<byte> result)
    {
        parts.Observer?.Acknowledged(write.Position, WriteAcknowledgement.Quorum);
        write.Client.Reply(write.RequestId, ResponseStatus.Done, result, index: write.Position.Index);
    }

    /// <summary>Queues an applied write to be answered when every member has it. Callable from any task.</summary>
    public void AwaitAll(in PendingWrite write, ReadOnlyMemory<byte> result)
    {
        var applied = new AppliedWrite(
            write.Position, write.Client, write.RequestId, result.ToArray(), parts.Clock.Elapsed() + parts.Options.AcknowledgeAllLimit);
        lock (_gate)
        {
            _awaitingAll.Enqueue(applied);
            _awaitingAllBytes += result.Length;
        }
    }

    /// <summary>
    /// Answers the writes that every member has, those that timed out, and those proposed in a term that this node no longer leads.
    /// </summary>
    public void Release(byte[] hint)
    {
        while (_unpersisted.TryPeek(out PendingWrite write) && !Leads(write.Position))
        {
            _unpersisted.Dequeue();
            write.Client.Reply(write.RequestId, ResponseStatus.OutcomeUnknown, hint);
        }

        ulong held = Core.HeldByAll;
        TimeSpan now = parts.Clock.Elapsed();
        while (TryTakeDecided(held, now, out AppliedWrite write))
        {
            if (Leads(write.Position) && write.Position.Index <= held)
            {
                Probes.Reachable("repl.acknowledged-by-all");
                parts.Observer?.Acknowledged(write.Position, WriteAcknowledgement.All);
                write.Client.Reply(write.RequestId, ResponseStatus.Done, write.Result, index: write.Position.Index);
            }
            else
            {
                Probes.Reachable("repl.not-acknowledged-by-all");
                write.Client.Reply(write.RequestId, ResponseStatus.OutcomeUnknown, hint);
            }
        }
    }

    /// <summary>Answers all waiting writes when the node stops and nothing more is applied.</summary>
    public void Close(byte[] hint)
    {
        while (_unpersisted.TryDequeue(out PendingWrite write))
        {
            write.Client.Reply(write.RequestId, ResponseStatus.OutcomeUnknown, hint);
        }

        while (_awaitingAll.TryDequeue(out AppliedWrite write))
        {
            write.Client.Reply(write.RequestId, ResponseStatus.OutcomeUnknown, hint);
        }
    }

    private bool TryTakeDecided(ulong held, TimeSpan now, out AppliedWrite write)
    {
        lock (_gate)
        {
            if (!_awaitingAll.TryPeek(out write) || (Leads(write.Position) && write.Position.Index > held && write.Deadline > now))
            {
                return false;
            }

            _awaitingAllBytes -= write.Result.Length;
            return _awaitingAll.TryDequeue(out write);
        }
    }

    // The term must match: a node leads a term only once, and a leader of a later term may have replaced its entries.
    private bool Leads(LogPosition position) => Core.Role == ConsensusRole.Leader && Core.Term == position.Term;

    private bool IsExpected(ReadOnlyMemory<byte> body)
    {
        try
        {
            var command = ClientCommand.Decode(body);
            return command.Kind == ClientCommandKind.Write && parts.Machine.Expects(command.Session, command.Request);
        }
        catch (FormatException)
        {
            return false;
        }
    }
}
