namespace SimGraph.Simulation.Kernel.Tasks;

/// <summary>Replaces a table of the runtime that nothing reads. Each lookup empties it, so it has at most one entry.</summary>
internal sealed class ForgetfulTable<TKey> : IEqualityComparer<TKey>
    where TKey : notnull
{
    public ForgetfulTable() => Entries = new(capacity: 1, this);

    /// <summary>The runtime locks it for each use.</summary>
    public Dictionary<TKey, long> Entries { get; }

    public void Clear()
    {
        lock (Entries)
        {
            Entries.Clear();
        }
    }

    bool IEqualityComparer<TKey>.Equals(TKey? first, TKey? second) => false;

    int IEqualityComparer<TKey>.GetHashCode(TKey key)
    {
        Entries.Clear();
        return 0;
    }
}
