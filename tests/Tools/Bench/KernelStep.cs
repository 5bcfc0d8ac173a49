namespace SimGraph.Soak.Tools.Bench;

/// <summary>The work that a benchmark task does in each step.</summary>
internal enum KernelStep
{
    /// <summary>Only yields.</summary>
    Yield,

    /// <summary>Sleeps instead of yielding, which adds a timer, its ledger entry, an event and a jump of virtual time.</summary>
    Sleep,

    /// <summary>Hits a probe, which coverage records, and yields.</summary>
    Probe,
}
