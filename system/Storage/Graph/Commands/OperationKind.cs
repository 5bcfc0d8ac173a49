namespace SimGraph.Storage.Graph;

/// <summary>The kind of a <see cref="GraphOperation"/>. Values are part of the log and wire formats.</summary>
public enum OperationKind : byte
{
    /// <summary>Never valid.</summary>
    None = 0,

    CreateNode = 1,

    DeleteNode = 2,

    SetNodeProperty = 3,

    RemoveNodeProperty = 4,

    IncrementNodeProperty = 5,

    CompareAndSetNodeProperty = 6,

    CreateEdge = 7,

    DeleteEdge = 8,

    SetEdgeProperty = 9,

    AddLabel = 10,

    RemoveLabel = 11,

    RemoveEdgeProperty = 12,

    DefineIndex = 13,

    DropIndex = 14,

    BuildIndex = 15,

    UpsertNode = 16,
}
