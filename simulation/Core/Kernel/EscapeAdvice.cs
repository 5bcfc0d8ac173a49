namespace SimGraph.Simulation.Kernel;

/// <summary>Describes how code escaped from the simulation, and what to use instead.</summary>
internal static class EscapeAdvice
{
    private const string NeedsThreads = "code that needs real threads runs unchanged under `simgraph test`";

    /// <summary>The advice for code that starts threads or work items itself.</summary>
    public const string InsteadOfThreads = $"use TaskScope.Run or Task.Run; {NeedsThreads}";

    private const string PlainAwaits = "use a plain await, without ConfigureAwait(false)";

    /// <summary>Describes a call whose source line is known.</summary>
    /// <param name="call">The escaping call.</param>
    /// <param name="isPool">True if work went to the thread pool; false if a real timer was set.</param>
    public static string Describe(OutsideCall call, bool isPool)
    {
        string what = !isPool ? "uses the real clock" : StartsWork(call) ? "runs code on the thread pool" : "continues on the thread pool";
        string instead = call.Namespace switch
        {
            "System.IO.Pipelines" when isPool => "pass PipeScheduler.Inline in the PipeOptions, or read the stream itself",
            var space when space.StartsWith("System.IO", StringComparison.Ordinal) => "use IPlatform.Disk",
            var space when space.StartsWith("System.Net", StringComparison.Ordinal) => $"use IPlatform.Network; {NeedsThreads}",
            _ => isPool ? InsteadOfPool(call) : InsteadOfTimer(call),
        };
        return $"{call.Name} {what}: {call.Place} ({instead}). Stack:\n{call.Stack}";
    }

    /// <summary>Describes an await that the simulator itself completed, for example with a timer.</summary>
    /// <param name="call">The call that completed the await.</param>
    /// <param name="reached">The location that the continuation has reached; null if unknown.</param>
    public static string DescribeAwait(OutsideCall call, string? reached) =>
        $"an await continues on the thread pool{(reached is null ? string.Empty : $", where it has reached {reached}")} "
        + $"({PlainAwaits}; {NeedsThreads}). Stack:\n{call.Stack}";

    private static bool StartsWork(OutsideCall call) => !call.IsAwait && call.Type is "Task" or "TaskFactory" or "ThreadPool" or "Parallel";

    private static string InsteadOfPool(OutsideCall call) => call switch
    {
        { IsAwait: true, Type: "" } => PlainAwaits,
        { Type: "Parallel" } => $"use a loop, or Task.WhenAll of async calls; {NeedsThreads}",
        { Type: "Task" or "TaskFactory" } => $"use TaskScope.Run, or await a plain Task.Run and never block on it; {NeedsThreads}",
        { Type: "ThreadPool" } => InsteadOfThreads,
        _ => $"use Mailbox, AsyncLock or AsyncSignal; {NeedsThreads}",
    };

    private static string InsteadOfTimer(OutsideCall call) => call switch
    {
        { Type: "Task", Method: "Delay" } => "use IPlatform.Clock.DelayAsync",
        { Type: "Timer" } => "use IPlatform.Clock.CreateTimer",
        { Type: "PeriodicTimer" } or { Type: "Task", Method: "WaitAsync" } => "pass IPlatform.Clock as its TimeProvider",
        _ => "use Deadline.After with IPlatform.Clock",
    };
}
