using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Exploration;

/// <summary>
/// A run checks its limits only between steps, so a run that loops within a step cannot be stopped. Its background thread is abandoned.
/// </summary>
internal static class EndlessStep
{
    /// <summary>The <see cref="WorkLimit"/> within which an aborted run stops, unless it loops within a step.</summary>
    public static readonly TimeSpan Grace = TimeSpan.FromSeconds(20);

    public static Violation Violation { get; } = new(
        ViolationClass.Liveness,
        "liveness.endless-step",
        $"the run has computed or blocked for {Grace.TotalSeconds:0} s since it was aborted: a step loops or waits without an await",
        0,
        TimeSpan.Zero);
}
