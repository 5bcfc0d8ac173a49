using SimGraph.Storage.Graph;
using SimGraph.Storage.Log;

namespace SimGraph.Replication.Client;

/// <summary>The result of a write: either its outcome, or only confirmation that the leader has it.</summary>
public sealed record WriteAnswer
{
    private WriteAnswer()
    {
    }

    /// <summary>The outcome once a quorum had the write; null if the client did not wait for that.</summary>
    public GraphOutcome? Outcome { get; private init; }

    /// <summary>
    /// The write's position in the leader's log, if it is not known to be replicated. It will be applied at this position, or lost if an
    /// entry of another term commits at that index. Null if there is an outcome.
    /// </summary>
    public LogPosition? AcceptedAt { get; private init; }

    /// <summary>
    /// A log index whose state includes the write: that of its entry, or a later one if the write had to be sent again. Without an
    /// outcome, it is the index of <see cref="AcceptedAt"/>.
    /// </summary>
    public ulong Index => AcceptedAt?.Index ?? Outcome!.Index;

    /// <summary>True if the write can no longer be lost.</summary>
    public bool IsReplicated => Outcome is not null;

    internal static WriteAnswer Applied(GraphOutcome outcome) => new() { Outcome = outcome };

    internal static WriteAnswer Accepted(LogPosition position) => new() { AcceptedAt = position };
}
