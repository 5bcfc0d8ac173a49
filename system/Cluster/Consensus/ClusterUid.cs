namespace SimGraph.Cluster.Consensus;

/// <summary>Distinguishes a cluster from all others, including those with the same name. The first leader generates it.</summary>
/// <param name="Value">A random number; 0 while the cluster has no UID.</param>
/// <param name="IsOriginal">
/// True if the cluster has had this UID since its first log entry. Every log of the cluster then contains it, and a log that does not
/// belongs to another cluster.
/// </param>
public readonly record struct ClusterUid(ulong Value, bool IsOriginal)
{
    public bool IsKnown => Value != 0;

    public override string ToString() => Value.ToString("x16", System.Globalization.CultureInfo.InvariantCulture);
}
