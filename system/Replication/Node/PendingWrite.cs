using SimGraph.Replication.Peers;
using SimGraph.Storage.Log;

namespace SimGraph.Replication.Node;

/// <summary>A client's command or membership change that is in the log and waits for its outcome.</summary>
/// <param name="Position">The entry's position in the log.</param>
/// <param name="Client">The client to reply to.</param>
/// <param name="RequestId">The client's request number.</param>
/// <param name="ByAll">Whether the write is answered only when every member has it.</param>
internal readonly record struct PendingWrite(LogPosition Position, ClientLink Client, ulong RequestId, bool ByAll = false)
{
    /// <summary>The timestamp at which the entry was appended.</summary>
    public required long ProposedAt { get; init; }
}
