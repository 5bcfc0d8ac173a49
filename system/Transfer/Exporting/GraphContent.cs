using SimGraph.Storage.Graph;

namespace SimGraph.Transfer.Exporting;

/// <summary>A summary of the contents of an export.</summary>
/// <param name="Nodes">The number of nodes.</param>
/// <param name="Edges">The number of edges.</param>
/// <param name="Indexes">The indexes, in order.</param>
internal sealed record GraphContent(long Nodes, long Edges, IReadOnlyList<IndexDefinition> Indexes);
