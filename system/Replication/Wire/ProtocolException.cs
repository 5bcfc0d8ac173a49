namespace SimGraph.Replication.Wire;

/// <summary>Data from a connection violates the protocol. Only that connection is closed.</summary>
public sealed class ProtocolException(string message) : FormatException(message);
