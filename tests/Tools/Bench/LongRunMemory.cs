namespace SimGraph.Soak.Tools.Bench;

/// <summary>Memory use after a long run, while its result is still referenced.</summary>
internal readonly record struct LongRunMemory(
    long Steps, long HeapGrowthBytes, long HeapBytes, long WorkingSetBytes, long PeakWorkingSetBytes);
