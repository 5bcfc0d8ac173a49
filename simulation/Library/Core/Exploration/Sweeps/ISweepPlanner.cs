namespace SimGraph.Simulation.Exploration.Sweeps;

/// <summary>Chooses the sweeps that run between the seeds of a campaign. It reads no clock, and one thread at a time calls it.</summary>
internal interface ISweepPlanner
{
    /// <summary>
    /// Learns from a completed seed or sweep, and returns the sweeps that are due after it. Each has <see cref="RunCase.Swept"/>. The
    /// order of the calls does not depend on the number of threads.
    /// </summary>
    IReadOnlyList<RunCase> Add(RunDigest run);
}
