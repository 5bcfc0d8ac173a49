using SimGraph.Storage.Budgets;
using SimGraph.Storage.Graph;

namespace SimGraph.Query;

/// <summary>Estimates the memory of the results of queries.</summary>
internal static class ResultSize
{
    /// <summary>Zero for the results of a caller's own stages, whose size is unknown.</summary>
    public static long Of<T>(T result) => result switch
    {
        GraphNode node => MemorySize.Of(node),
        SearchResult { Node: { } node } => MemorySize.Of(node),
        SearchResult { Edge: { } edge } => MemorySize.Of(edge),
        SearchResult { Path: { } path } => path.Nodes.Sum(MemorySize.Of) + path.Edges.Sum(MemorySize.Of),
        SearchResult { Group: { } group } => (long)SearchBudget.EntryBytes * (group.By.Length + group.Sums.Length),
        _ => 0,
    };
}
