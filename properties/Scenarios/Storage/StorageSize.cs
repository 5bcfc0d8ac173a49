namespace SimGraph.Properties.Storage;

/// <summary>The size of a workload.</summary>
internal enum StorageSize
{
    /// <summary>A few dozen disk operations. Each is a crash point with many recoveries.</summary>
    Small,

    /// <summary>A few hundred disk operations. The workload runs again for each injected failure.</summary>
    Medium,

    /// <summary>A few thousand disk operations, for one of many boots on a disk, interrupted at any moment.</summary>
    Large,
}
