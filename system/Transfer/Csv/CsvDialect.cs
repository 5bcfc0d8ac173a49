namespace SimGraph.Transfer.Csv;

/// <summary>The convention that the header of a CSV file follows.</summary>
internal enum CsvDialect
{
    /// <summary>The columns of neo4j-admin, or the plain names <c>id</c>, <c>from</c>, <c>to</c> and <c>type</c>.</summary>
    Standard,

    /// <summary>An edge list, often without a node file, as from Gephi and SNAP.</summary>
    EdgeList,

    /// <summary>Gremlin's load format: <c>~id</c>, <c>~label</c>, <c>~from</c> and <c>~to</c>.</summary>
    Gremlin,

    /// <summary>An APOC export, with nodes and edges in one table. It writes a missing value as an empty string.</summary>
    Apoc,
}
