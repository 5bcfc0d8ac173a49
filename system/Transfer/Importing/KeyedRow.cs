using SimGraph.Storage.Graph;

namespace SimGraph.Transfer.Importing;

/// <summary>A node or an edge in a batch of <see cref="KeyedWriter"/>.</summary>
/// <param name="File">The file that has the element.</param>
/// <param name="Line">The line on which it starts.</param>
/// <param name="Operation">The upsert of a node, or the creation of an edge.</param>
internal sealed record KeyedRow(ImportFile File, long Line, GraphOperation Operation)
{
    public NodeKey Key { get; init; }

    /// <summary>The labels that the upsert does not set.</summary>
    public string[] Labels { get; init; } = [];

    /// <summary>The number of the node; null for an edge, and for the later parts of a large node.</summary>
    public int? Number { get; init; }
}
