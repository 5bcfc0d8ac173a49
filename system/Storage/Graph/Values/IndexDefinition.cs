namespace SimGraph.Storage.Graph;

/// <summary>Identifies an index by element kind and property. Ordered by kind, then ordinally by key.</summary>
/// <param name="Target">Whether nodes or edges are indexed.</param>
/// <param name="Key">The indexed property.</param>
public readonly record struct IndexDefinition(ElementKind Target, string Key) : IComparable<IndexDefinition>
{
    public static bool operator <(IndexDefinition left, IndexDefinition right) => left.CompareTo(right) < 0;

    public static bool operator >(IndexDefinition left, IndexDefinition right) => left.CompareTo(right) > 0;

    public static bool operator <=(IndexDefinition left, IndexDefinition right) => left.CompareTo(right) <= 0;

    public static bool operator >=(IndexDefinition left, IndexDefinition right) => left.CompareTo(right) >= 0;

    /// <summary>True if the value is short enough to index.</summary>
    public static bool Accepts(PropertyValue value) => value.Payload.Length <= GraphLimits.IndexedValueBytesMax;

    public int CompareTo(IndexDefinition other) =>
        Target != other.Target ? Target.CompareTo(other.Target) : string.CompareOrdinal(Key, other.Key);
}
