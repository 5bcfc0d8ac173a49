namespace SimGraph.Soak.Tools.Bench.Storage;

/// <summary>An open store under measurement.</summary>
internal interface IMeasuredStore : IAsyncDisposable
{
    /// <summary>
    /// Writes pairs as one batch, with the store's configured durability. Allows one caller at a time. The arrays are not modified.
    /// </summary>
    Task PutAllAsync(IReadOnlyList<(byte[] Key, byte[] Value)> pairs);

    /// <summary>
    /// Writes one pair, with the store's configured durability. Allows concurrent callers if the contender supports them.
    /// </summary>
    Task PutAsync(byte[] key, byte[] value);

    /// <summary>Returns the length of a key's value, or -1 if the key is absent.</summary>
    ValueTask<int> GetAsync(byte[] key);

    /// <summary>Reads pairs in key order, from the first one until the store or the slice ends. Returns the number read.</summary>
    Task<long> ScanAsync(TimeSlice slice);

    /// <summary>Waits until all background work has finished.</summary>
    Task SettleAsync();

    /// <summary>Additional notes for the report; empty for most stores.</summary>
    IEnumerable<string> Remarks { get; }
}
