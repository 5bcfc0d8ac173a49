namespace SimGraph.Transfer.Csv;

/// <summary>The meaning of the cells in a column.</summary>
internal enum CsvRole
{
    /// <summary>Values of a property.</summary>
    Property,

    /// <summary>Ids of nodes, and values of a property if the column has a name.</summary>
    Id,

    /// <summary>Labels of nodes.</summary>
    Labels,

    /// <summary>Ids of the nodes where edges begin.</summary>
    From,

    /// <summary>Ids of the nodes where edges end.</summary>
    To,

    /// <summary>Types of edges.</summary>
    Type,

    /// <summary>The header marks the column as ignored.</summary>
    Ignored,

    /// <summary>The column has no name, so its cells must be empty, or row numbers if it is the first column.</summary>
    Unnamed,
}
