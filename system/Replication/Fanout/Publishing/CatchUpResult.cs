using SimGraph.Replication.Fanout.Wire;
using SimGraph.Replication.StateMachine;
using SimGraph.Storage.Log;

namespace SimGraph.Replication.Fanout.Publishing;

/// <summary>
/// The result of a <see cref="CatchUpInspection"/>: entries, a state, or a refusal reason. All are empty if the node is stopping.
/// </summary>
internal readonly record struct CatchUpResult(RefusalReason Reason, IReadOnlyList<LogEntry>? Entries, FrozenState? State);
