namespace SimGraph.Transfer.Csv;

/// <summary>What the cells of a column are.</summary>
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

    /// <summary>The header asks to skip it.</summary>
    Ignored,

    /// <summary>The header has no name for it, so its cells must be empty, or row numbers in the first column.</summary>
    Unnamed,
}
