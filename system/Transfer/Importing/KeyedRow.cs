using SimGraph.Storage.Graph;

namespace SimGraph.Transfer.Importing;

/// <summary>A node or an edge in a batch of <see cref="KeyedWriter"/>.</summary>
/// <param name="File">The file that has the element.</param>
/// <param name="Line">The line on which it starts.</param>
internal sealed record KeyedRow(ImportFile File, long Line)
{
    /// <summary>At first the upsert of a node, or the creation of an edge. Matching the row with the graph replaces it.</summary>
    public required GraphOperation[] Operations { get; set; }

    /// <summary>Null for an edge.</summary>
    public NodeKey? Key { get; init; }

    /// <summary>The labels that the upsert does not set.</summary>
    public string[] Labels { get; init; } = [];

    /// <summary>The number of the node or the edge; null for the later parts of a large node.</summary>
    public int? Number { get; init; }

    public ImportException Refusal(KeyedPass pass, string reason) => pass == KeyedPass.Write
        ? ImportException.Refused(File, Line, reason)
        : new(File.Name, Line, Key is null ? $"{reason}. No edge was imported, but any nodes were" : reason);
}
