namespace SimGraph.Soak.Tools.Bench.Storage;

/// <summary>The work that a contender did in its slice.</summary>
/// <param name="Operations">The number of operations.</param>
/// <param name="Time">The time they took; null means the duration of the entire call.</param>
internal readonly record struct WorkDone(long Operations, TimeSpan? Time = null);
