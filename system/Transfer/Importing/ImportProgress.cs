namespace SimGraph.Transfer.Importing;

/// <summary>The progress of an import, including what earlier attempts imported.</summary>
/// <param name="IsChecking">True while the files are only checked; the totals are not known yet.</param>
/// <param name="Nodes">Nodes so far.</param>
/// <param name="Edges">Edges so far.</param>
/// <param name="AllNodes">Nodes in the files.</param>
/// <param name="AllEdges">Edges in the files.</param>
internal readonly record struct ImportProgress(bool IsChecking, long Nodes, long Edges, long AllNodes, long AllEdges);
