namespace SimGraph.Soak.Tools.Bench;

/// <summary>The workload of a measurement.</summary>
/// <param name="Tasks">The number of concurrent tasks.</param>
/// <param name="Step">The work of each step.</param>
internal readonly record struct KernelWork(int Tasks, KernelStep Step);
