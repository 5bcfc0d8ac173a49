namespace SimGraph.Transfer.Importing;

/// <summary>The passes of an import with a key over its rows.</summary>
internal enum KeyedPass
{
    /// <summary>Checks the keys of the nodes, or finds the equal edges that the graph has.</summary>
    Find,

    /// <summary>Refuses a row that differs from an edge which no row equals.</summary>
    Check,

    Write,
}
