namespace SimGraph.Replication.Fanout;

/// <summary>Counts the messages that a fan-out component dropped, for its status. Thread-safe.</summary>
internal sealed class FanoutCounters
{
    private long _malformed;
    private long _repliesDropped;

    /// <summary>Payloads that violated the wire format.</summary>
    public long MalformedCount => Interlocked.Read(ref _malformed);

    /// <summary>Replies dropped because the peer was gone or its queue was full.</summary>
    public long RepliesDroppedCount => Interlocked.Read(ref _repliesDropped);

    public void Malformed() => Interlocked.Increment(ref _malformed);

    public void ReplyDropped() => Interlocked.Increment(ref _repliesDropped);
}
