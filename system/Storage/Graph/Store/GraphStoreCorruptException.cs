namespace SimGraph.Storage.Graph;

/// <summary>The tree holds data that the graph store never writes, caused by another version, a bug, or silent disk corruption.</summary>
public sealed class GraphStoreCorruptException : GraphStoreException
{
    /// <summary>Reports an invalid pair in the tree.</summary>
    public GraphStoreCorruptException(ReadOnlySpan<byte> key, string reason, Exception? inner = null)
        : base($"Graph store, key {Describe(key)}: {reason}. Restore this member from a snapshot of another one.", inner!)
    {
        Key = key.ToArray();
        Reason = reason;
    }

    public ReadOnlyMemory<byte> Key { get; }

    public string Reason { get; }

    internal static string Describe(ReadOnlySpan<byte> key) =>
        key.IsEmpty ? "(empty)" : $"{(char)key[0]}:{Convert.ToHexString(key[1..])}";
}
