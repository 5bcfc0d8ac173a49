namespace SimGraph.Cluster.Consensus;

/// <summary>Tells a cluster from all others, those of the same name included. Its first leader draws it.</summary>
/// <param name="Value">A random number; 0 while there is none.</param>
/// <param name="IsOriginal">
/// Whether the cluster has had it since its first log entry. Then every log of the cluster says so, and one that does not belongs to
/// another cluster.
/// </param>
public readonly record struct ClusterUid(ulong Value, bool IsOriginal)
{
    /// <summary>Whether there is one.</summary>
    public bool IsKnown => Value != 0;

    public override string ToString() => Value.ToString("x16", System.Globalization.CultureInfo.InvariantCulture);
}
