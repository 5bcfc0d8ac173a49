namespace SimGraph.Query;

/// <summary>Which paths a search returns.</summary>
public enum PathSelection
{
    /// <summary>No paths; the search returns elements or groups.</summary>
    None,

    /// <summary>One path with the fewest edges.</summary>
    Shortest,

    /// <summary>All paths without repeated nodes, shortest first.</summary>
    All,
}
