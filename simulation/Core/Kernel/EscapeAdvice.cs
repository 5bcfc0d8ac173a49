namespace SimGraph.Simulation.Kernel;

/// <summary>Says what code that left the simulation did, and what takes its place.</summary>
internal static class EscapeAdvice
{
    private const string PlainAwaits =
        "use plain awaits and Join.AllAsync: no ConfigureAwait(false), ContinueWith, Task.WhenAll or Task.WhenAny";

    /// <summary>For a call whose line is known.</summary>
    /// <param name="call">What was called.</param>
    /// <param name="isPool">Whether work went to the thread pool; a real timer was set otherwise.</param>
    public static string Describe(OutsideCall call, bool isPool)
    {
        string what = !isPool ? "uses the real clock" : StartsWork(call) ? "runs code on the thread pool" : "continues on the thread pool";
        return $"{call.Name} {what}: {call.Place} ({InsteadOf(call, isPool)}). Stack:\n{call.Stack}";
    }

    /// <summary>For an await that the simulator itself has ended, by a timer for instance.</summary>
    /// <param name="call">Ended it.</param>
    /// <param name="reached">What is known of the code that goes on.</param>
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
