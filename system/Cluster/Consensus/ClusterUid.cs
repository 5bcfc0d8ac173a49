namespace SimGraph.Cluster.Consensus;

/// <summary>Distinguishes a cluster from all others, including those with the same name. The first leader generates it.</summary>
/// <param name="Value">
/// A random number; its lower half is 0 while the cluster has no UID. In a restored cluster, the upper half is its <i>origin</i>, a hash of
/// what was restored. So folders of different restores refuse each other even before their first election.
/// </param>
/// <param name="IsOriginal">
/// True if the cluster has had this UID since its first log entry. Every log of the cluster then contains it, and a log that does not
/// belongs to another cluster.
/// </param>
public readonly record struct ClusterUid(ulong Value, bool IsOriginal)
{
    public bool IsKnown => (uint)Value != 0;

    /// <summary>Whether both can belong to one cluster, as far as each is known.</summary>
    public bool Matches(ClusterUid other) =>
        Value == 0 || other.Value == 0 || (IsKnown && other.IsKnown ? Value == other.Value : Value >> 32 == other.Value >> 32);

    public override string ToString() => Value.ToString("x16", System.Globalization.CultureInfo.InvariantCulture);
}
