using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Exploration;

/// <summary>
/// A run checks its limits only between steps, so a run that loops within a step cannot be stopped. Its background thread is abandoned.
/// </summary>
internal static class EndlessStep
{
    /// <summary>A run that is still going this long (in real time) after it should have stopped is assumed to loop within a step.</summary>
    public static readonly TimeSpan Grace = TimeSpan.FromSeconds(20);

    public static Violation Violation { get; } = new(
        ViolationClass.Liveness,
        "liveness.endless-step",
        $"the run did not stop within {Grace.TotalSeconds:0} s of real time after it was aborted: a step loops without an await, or the "
            + "machine is starved",
        0,
        TimeSpan.Zero);
}
