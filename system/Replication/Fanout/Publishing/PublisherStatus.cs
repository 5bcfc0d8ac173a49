using SimGraph.Replication.Fanout.Health;
using SimGraph.Storage.Log;

namespace SimGraph.Replication.Fanout.Publishing;

/// <summary>The status of a publisher.</summary>
public sealed record PublisherStatus
{
    /// <summary>The last entry that its member has applied.</summary>
    public LogPosition Last { get; init; }

    /// <summary>The read replicas that have reported, by name.</summary>
    public IReadOnlyList<ReplicaStanding> Replicas { get; init; } = [];

    /// <summary>Applied entries that were not published because the queue was full; replicas get them by catch-up.</summary>
    public long Overruns { get; init; }

    /// <summary>Payloads that violated the wire format.</summary>
    public long Malformed { get; init; }

    /// <summary>Replies dropped because the peer was gone or its queue was full.</summary>
    public long RepliesDropped { get; init; }
}
