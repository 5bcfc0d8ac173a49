using SimGraph.Storage.Log;

namespace SimGraph.Replication.Node;

/// <summary>One unit of work for the state machine: an entry to apply, or an inspection.</summary>
internal readonly record struct StateWork(LogEntry? Entry, ReplicaInspection? Inspection);
