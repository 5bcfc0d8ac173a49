using SimGraph.Replication.StateMachine;
using SimGraph.Storage.Log;

namespace SimGraph.Replication.Client;

/// <summary>The response to a command: its result and index, or its position in the leader's log if it is not yet replicated.</summary>
internal readonly record struct CommandAnswer(ClientResult? Result, ulong Index = 0, LogPosition AcceptedAt = default);
