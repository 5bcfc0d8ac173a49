namespace SimGraph.Storage.Graph;

/// <summary>The kind of a <see cref="GraphQuery"/>. Values are part of the wire format.</summary>
public enum QueryKind : byte
{
    /// <summary>Never valid.</summary>
    None = 0,

    GetNode = 1,

    GetEdge = 2,

    Neighbours = 3,

    CountNodes = 4,

    FindByLabel = 5,

    FindEdgesByType = 6,

    FindByProperty = 7,

    ListElements = 8,
}
