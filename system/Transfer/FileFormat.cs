namespace SimGraph.Transfer;

/// <summary>The file formats for import and export.</summary>
internal enum FileFormat
{
    /// <summary>JSON lines, see docs/database/archive-formats.md.</summary>
    JsonLines,

    /// <summary>A table of nodes or of edges.</summary>
    Csv,

    GraphMl,

    /// <summary>One node number per line (LDBC Graphalytics, <c>.v</c>).</summary>
    VertexList,

    /// <summary>One edge per line: two node numbers and an optional weight (LDBC Graphalytics, <c>.e</c>).</summary>
    EdgeList,
}
