using SimGraph.Replication.Peers;
using SimGraph.Storage.Log;

namespace SimGraph.Replication.Node;

/// <summary>A client's command that is applied, and waits until every member has it.</summary>
/// <param name="Position">The command's position in the log.</param>
/// <param name="Client">The client to reply to.</param>
/// <param name="RequestId">The client's request number.</param>
/// <param name="Result">The answer.</param>
/// <param name="Deadline">When the wait ends, on the monotonic clock.</param>
internal readonly record struct AppliedWrite(LogPosition Position, ClientLink Client, ulong RequestId, byte[] Result, TimeSpan Deadline);
