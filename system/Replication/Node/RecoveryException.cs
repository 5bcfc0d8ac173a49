namespace SimGraph.Replication.Node;

/// <summary>The log and the state on disk do not belong together. The node refuses to start rather than guess.</summary>
public sealed class RecoveryException(string message) : Exception(message);
