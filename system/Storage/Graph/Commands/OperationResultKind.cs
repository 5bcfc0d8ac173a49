namespace SimGraph.Storage.Graph;

/// <summary>The kind of an operation's result. Values are part of the snapshot and wire formats.</summary>
public enum OperationResultKind : byte
{
    /// <summary>The operation returns no value.</summary>
    None = 0,

    /// <summary>The id of the created element.</summary>
    Element = 1,

    /// <summary>An integer.</summary>
    Value = 2,

    /// <summary>The id of the existing node that an upsert matched.</summary>
    Updated = 3,
}
