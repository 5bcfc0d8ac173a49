using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Exploration;

/// <summary>
/// The verdict on an aborted run that stays in a step, unless the <see cref="StepWatchdog"/> has a better one. Its thread is abandoned.
/// </summary>
internal static class EndlessStep
{
    /// <summary>The <see cref="WorkLimit"/> within which an aborted run stops, unless it loops within a step.</summary>
    public static readonly TimeSpan Grace = TimeSpan.FromSeconds(20);

    /// <summary>Returns the verdict on the run of a thread, with the machine and the methods that are known to be running.</summary>
    public static Violation Of(Thread thread)
    {
        StepWatchdog.Position? position = StepWatchdog.PositionOf(thread);
        string step = position is null ? "a step" : $"a step of {position.Runner}";
        string place = position?.Methods is { } methods ? $", {methods}" : string.Empty;
        return new Violation(
            ViolationClass.Liveness,
            StepWatchdog.ViolationName,
            $"the run has computed or blocked for {Grace.TotalSeconds:0} s since it was aborted: {step} loops or waits without an await"
                + place,
            position?.Step ?? 0,
            position?.At ?? TimeSpan.Zero);
    }
}
