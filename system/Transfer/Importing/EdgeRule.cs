namespace SimGraph.Transfer.Importing;

/// <summary>What an import with a key does with a row whose ends already have an edge of its type.</summary>
internal enum EdgeRule
{
    /// <summary>The row matches an equal edge. If there is only a different one, the import is refused.</summary>
    Match,

    /// <summary>The row matches an equal edge, or else sets its properties on the different one.</summary>
    Update,

    /// <summary>The row is added in any case.</summary>
    Add,
}
