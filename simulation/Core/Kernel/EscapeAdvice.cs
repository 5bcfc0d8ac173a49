namespace SimGraph.Simulation.Kernel;

/// <summary>Describes how code escaped from the simulation, and what to use instead.</summary>
internal static class EscapeAdvice
{
    private const string PlainAwaits =
        "use plain awaits and Join.AllAsync: no ConfigureAwait(false), ContinueWith, Task.WhenAll or Task.WhenAny";

    /// <summary>Describes a call whose source line is known.</summary>
    /// <param name="call">The escaping call.</param>
    /// <param name="isPool">True if work went to the thread pool; false if a real timer was set.</param>
    public static string Describe(OutsideCall call, bool isPool)
    {
        string what = !isPool ? "uses the real clock" : StartsWork(call) ? "runs code on the thread pool" : "continues on the thread pool";
        return $"{call.Name} {what}: {call.Place} ({InsteadOf(call, isPool)}). Stack:\n{call.Stack}";
    }

    /// <summary>Describes an await that the simulator itself completed, for example with a timer.</summary>
    /// <param name="call">The call that completed the await.</param>
    /// <param name="reached">The location that the continuation has reached; null if unknown.</param>
    public static string DescribeAwait(OutsideCall call, string? reached) =>
        $"an await continues on the thread pool{(reached is null ? string.Empty : $", where it has reached {reached}")} ({PlainAwaits}). "
        + $"Stack:\n{call.Stack}";

    private static bool StartsWork(OutsideCall call) => call.Type is "Task" or "TaskFactory" or "ThreadPool" or "Parallel";

    private static string InsteadOf(OutsideCall call, bool isPool) => call switch
    {
        _ when call.Namespace.StartsWith("System.IO", StringComparison.Ordinal) => "use IPlatform.Disk",
        _ when call.Namespace.StartsWith("System.Net", StringComparison.Ordinal) => "use IPlatform.Network",
        _ when isPool => StartsWork(call) ? "use TaskScope.Run" : PlainAwaits,
        { Type: "Task", Method: "Delay" } => "use IPlatform.Clock.DelayAsync",
        { Type: "Timer" } => "use IPlatform.Clock.CreateTimer",
        { Type: "PeriodicTimer" } => "loop over IPlatform.Clock.DelayAsync",
        _ => "use Deadline.After with IPlatform.Clock",
    };
}
