namespace SimGraph.Storage.Graph;

/// <summary>Distinguishes nodes from edges. Values are part of the log, storage and wire formats. 0 is never valid.</summary>
public enum ElementKind : byte
{
    None = 0,

    Node = 1,

    Edge = 2,
}
