namespace SimGraph.Storage.Graph;

/// <summary>The totals of an import.</summary>
/// <param name="Nodes">Nodes that were created.</param>
/// <param name="Edges">Edges that were created.</param>
/// <param name="Indexes">Indexes that were defined, excluding those that already existed.</param>
/// <param name="Commands">Commands that the import issued.</param>
public sealed record GraphImportSummary(long Nodes, long Edges, int Indexes, long Commands);
