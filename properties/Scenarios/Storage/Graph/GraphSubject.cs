namespace SimGraph.Properties.Storage.Graph;

/// <summary>The graph store, with a tree and a log below it as in a replica, under crash test.</summary>
internal sealed class GraphSubject : IStorageSubject
{
    public string Name => "graph";

    public string Description =>
        "the graph store on a tree and a log: a crash at every disk operation, every operation failing, long lives";

    public IReadOnlyList<string> RequiredProbes { get; } =
        ["graph.cascade-delete", "storage-graph.replayed", "storage-graph.transferred", "storage-graph.truncated"];

    public WorkloadPlan Draw(Random random, StorageSize size) => GraphPlan.Draw(random, size);
}
