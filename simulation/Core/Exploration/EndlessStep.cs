using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Exploration;

/// <summary>
/// The verdict on an aborted run that stays in a step, unless the <see cref="StepWatchdog"/> has a better one. Its thread is abandoned.
/// </summary>
internal static class EndlessStep
{
    /// <summary>The <see cref="WorkLimit"/> within which an aborted run stops, unless it loops within a step.</summary>
    public static readonly TimeSpan Grace = TimeSpan.FromSeconds(20);

    public static Violation Violation { get; } = new(
        ViolationClass.Liveness,
        StepWatchdog.ViolationName,
        $"the run has computed or blocked for {Grace.TotalSeconds:0} s since it was aborted: a step loops or waits without an await",
        0,
        TimeSpan.Zero);
}
