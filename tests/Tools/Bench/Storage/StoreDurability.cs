namespace SimGraph.Soak.Tools.Bench.Storage;

/// <summary>The durability of a completed write.</summary>
internal enum StoreDurability
{
    /// <summary>No log is written, so a process crash loses the data that is only in memory.</summary>
    None,

    /// <summary>The device has been flushed, so the write survives a power loss.</summary>
    Flushed,
}
