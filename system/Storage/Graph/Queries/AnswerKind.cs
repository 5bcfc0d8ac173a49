namespace SimGraph.Storage.Graph;

/// <summary>The kind of a <see cref="GraphAnswer"/>. Values are part of the wire format.</summary>
public enum AnswerKind : byte
{
    /// <summary>Never valid.</summary>
    None = 0,

    Node = 1,

    Edge = 2,

    Neighbours = 3,

    Count = 4,

    Failed = 5,

    Elements = 6,
}
