namespace SimGraph.Soak.Tools.Bench.Storage;

/// <summary>A key-value store to benchmark.</summary>
/// <param name="Name">The name in the tables. Must say so if the store lacks the requested durability.</param>
/// <param name="TakesManyWriters">False if the store has no group commit.</param>
/// <param name="Blocks">True if a write blocks its thread; each writer then gets its own thread.</param>
/// <param name="OpenAsync">Creates an empty store in an existing, empty folder.</param>
internal sealed record StoreContender(
    string Name, bool TakesManyWriters, bool Blocks, Func<string, StoreDurability, Task<IMeasuredStore>> OpenAsync);
