namespace SimGraph.Storage.Log;

/// <summary>One entry of the replicated log. Consensus interprets its index and term; the state machine interprets its payload.</summary>
/// <param name="Index">Position in the log; the first is 1.</param>
/// <param name="Term">Term of the leader that created the entry.</param>
/// <param name="Kind">
/// The meaning of the payload; opaque to storage. Consensus handles every kind except <see cref="LogEntryKind.Command"/>.
/// </param>
/// <param name="Payload">Opaque bytes. The creator must not change them afterwards.</param>
public sealed record LogEntry(ulong Index, ulong Term, LogEntryKind Kind, ReadOnlyMemory<byte> Payload);
