namespace SimGraph.Query;

/// <summary>The result of a vector search.</summary>
/// <param name="Index">The index of the last log entry in the searched state.</param>
/// <param name="Nodes">The nodes, nearest first, with ties broken by the lower id.</param>
public sealed record NearestAnswer(ulong Index, IReadOnlyList<NearNode> Nodes);
