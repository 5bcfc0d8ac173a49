namespace SimGraph.Properties.Storage.Graph;

/// <summary>Crash tests of the graph store on top of a tree and a log, as in a replica.</summary>
internal sealed class GraphSubject : IStorageSubject
{
    public string Name => "graph";

    public string Description =>
        "the graph store on a tree and a log: a crash at every disk operation, every operation failing, long runs";

    public IReadOnlyList<string> RequiredProbes { get; } =
    [
        "graph.cascade-delete", "graph.element-loaded-again", "lsm.batch-spilled", "storage-graph.replayed", "storage-graph.transferred",
        "storage-graph.truncated",
    ];

    public WorkloadPlan Draw(Random random, StorageSize size) => GraphPlan.Draw(random, size);
}
