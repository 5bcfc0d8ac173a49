using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Exploration;

/// <summary>
/// A run looks at its limits between steps, so one that loops within a step cannot be stopped: it is left behind, on a background thread.
/// </summary>
internal static class EndlessStep
{
    /// <summary>A run that does not end in this time of the clock on the wall, after it should have, loops within a step.</summary>
    public static readonly TimeSpan Grace = TimeSpan.FromSeconds(20);

    /// <summary>What such a run violates.</summary>
    public static Violation Violation { get; } = new(
        ViolationClass.Liveness,
        "liveness.endless-step",
        $"the run did not stop within {Grace.TotalSeconds:0} s of real time after it was told to: a step loops without an await, or the "
            + "machine is starved",
        0,
        TimeSpan.Zero);
}
