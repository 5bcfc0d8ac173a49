using SimGraph.Storage.Graph;
using SimGraph.Storage.Log;

namespace SimGraph.Replication.Fanout.Following;

/// <summary>An answer of a read replica.</summary>
/// <param name="Answer">The graph's answer.</param>
/// <param name="At">The last entry applied to the state that answered. It may lag the cluster.</param>
public sealed record ReplicaAnswer(GraphAnswer Answer, LogPosition At);
