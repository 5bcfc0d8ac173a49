using SimGraph.Storage.Graph;
using SimGraph.Storage.Log;

namespace SimGraph.Replication.Node;

/// <summary>The progress of a node's state machine.</summary>
/// <param name="Position">The last entry that was applied.</param>
/// <param name="Digest">Hash of the state after that entry.</param>
/// <param name="Bytes">Payload bytes of all entries that this process has applied.</param>
internal readonly record struct AppliedState(LogPosition Position, UInt128 Digest, long Bytes)
{
    /// <summary>The first index of the graph that is still being built; null if all are complete.</summary>
    public IndexState? UnfinishedIndex { get; init; }
}
