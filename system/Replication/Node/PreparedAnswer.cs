using SimGraph.Replication.Wire;

namespace SimGraph.Replication.Node;

/// <summary>A response that is sent once a quorum confirms that this node still led when it was prepared.</summary>
internal readonly record struct PreparedAnswer(ResponseStatus Status, ReadOnlyMemory<byte> Body);
