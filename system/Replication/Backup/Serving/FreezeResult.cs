using SimGraph.Replication.StateMachine;

namespace SimGraph.Replication.Backup.Serving;

/// <summary>A frozen state and its digest; the state is null if the node is stopping.</summary>
internal readonly record struct FreezeResult(FrozenState? State, UInt128 Digest);
