using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Kernel;

/// <summary>Describes how code escaped from the simulation, and what to use instead.</summary>
internal static class EscapeAdvice
{
    public const string RunsUnchanged = $"such code {InOrdinaryTest}";

    // The machines of a scenario do not exist for that command.
    private const string InOrdinaryTest = "runs under `simgraph test`, in an ordinary test without a scenario";

    private const string NeedsPackage =
        $"The package {PatchedRuntime.Package} simulates the timers and the thread pool of .NET, on the system that builds the tests";

    private const string NeedsThreads = $"code that needs real threads {InOrdinaryTest}";

    /// <summary>The advice for code that starts threads or work items itself.</summary>
    public const string InsteadOfThreads = $"use TaskScope.Run or Task.Run; {NeedsThreads}";

    private const string PlainAwaits = "use a plain await, without ConfigureAwait(false)";

    /// <summary>Names the call, its place and its replacement.</summary>
    /// <param name="call">The escaping call.</param>
    /// <param name="isPool">True if work went to the thread pool; false if a real timer was set.</param>
    /// <param name="place">The user's line; null if it is unknown.</param>
    public static string Describe(OutsideCall call, bool isPool, string? place)
    {
        string what = !isPool ? "uses the real clock" : StartsWork(call) ? "runs code on the thread pool" : "continues on the thread pool";
        string instead = call.Namespace switch
        {
            "System.IO.Pipelines" when isPool => "pass PipeScheduler.Inline in the PipeOptions, or read the stream itself",
            var space when space.StartsWith("System.IO", StringComparison.Ordinal) => "use IPlatform.Disk",
            var space when space.StartsWith("System.Net", StringComparison.Ordinal) => $"use IPlatform.Network; {NeedsThreads}",
            _ when call.IsInPackage && !isPool => $"give that package IPlatform.Clock or an infinite timeout; {NeedsThreads}",
            _ => isPool ? InsteadOfPool(call) : InsteadOfTimer(call),
        };
        return $"{call.Name} {what}{(place is null ? string.Empty : $": {place}")} ({instead}). {NeedsPackage}. "
            + $"Stack:\n{call.Stack}";
    }

    /// <summary>Describes a task with a thread of its own. No event shows its start, so the line is unknown.</summary>
    public static string DescribeLongRunning(SimulatedTask starter) =>
        $"TaskCreationOptions.LongRunning starts a real thread, in task {starter.Path} of {starter.Incarnation.Machine.Name} "
        + $"({InsteadOfThreads}). {NeedsPackage}";

    private static bool StartsWork(OutsideCall call) => !call.IsAwait && call.Type is "Task" or "TaskFactory" or "ThreadPool" or "Parallel";

    private static string InsteadOfPool(OutsideCall call) => call switch
    {
        { IsAwait: true, Type: "" } => PlainAwaits,
        { Namespace: "System.Threading.Channels" } => "await the channel's ValueTask in an async method, without AsTask",
        { Namespace: "System.Threading.Tasks.Dataflow" or "System.Threading.Tasks.Dataflow.Internal" } => $"use channels; {NeedsThreads}",
        { Type: "Parallel" } => $"use a loop, or Task.WhenAll of async calls; {NeedsThreads}",
        { Type: "Task" or "TaskFactory" } => $"use TaskScope.Run, or await a plain Task.Run and never block on it; {NeedsThreads}",
        { Type: "ThreadPool" } => InsteadOfThreads,
        { Namespace: "System.Linq" or "System.Linq.Parallel" } => $"leave out AsParallel; {NeedsThreads}",
        _ => $"{PlainAwaits}; {NeedsThreads}",
    };

    private static string InsteadOfTimer(OutsideCall call) => call switch
    {
        { Type: "Task", Method: "Delay" } => "use IPlatform.Clock.DelayAsync",
        { Type: "Timer" } => "use IPlatform.Clock.CreateTimer",
        { Type: "PeriodicTimer" } or { Type: "Task", Method: "WaitAsync" } => "pass IPlatform.Clock as its TimeProvider",
        _ => "use Deadline.After with IPlatform.Clock",
    };
}
