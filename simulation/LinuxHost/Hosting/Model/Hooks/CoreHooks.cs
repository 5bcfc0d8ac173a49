using SimGraph.Rules.Hooks;

namespace SimGraph.Hosting.Model.Hooks;

/// <summary>
/// The hooks into tasks, timers and spans. The members of the core library without which nothing can run are not here: a runtime that
/// lacks one of those is refused.
/// </summary>
internal static class CoreHooks
{
    internal const string CoreLibrary = "System.Private.CoreLib";

    private const string Tasks = "System.Threading.Tasks";

    private static readonly LibraryHook Waits = new(CoreLibrary, HookScope.Runs, "what unfinished tasks wait for");
    private static readonly LibraryHook Results = new(CoreLibrary, HookScope.Stops, "the tasks and results that methods return");
    private static readonly LibraryHook Spans = new("System.Diagnostics.DiagnosticSource", HookScope.Runs, "the spans in traces");
    private static readonly LibraryHook Stuck = new(CoreLibrary, HookScope.Runs, "where a thread is stuck");

    public static readonly LibraryHook[] OfThreads =
    [
        Stuck.In("System.Threading.Thread").Called("GetNativeHandle"),
        Stuck.In("System.Runtime.ControlledExecution").CalledWithArguments("AbortThread"),
    ];

    public static readonly LibraryHook[] OfTasks =
    [
        Waits.In("System.Runtime.CompilerServices.AsyncTaskMethodBuilder`1/AsyncStateMachineBox`1").Value("StateMachine"),
        Waits.In($"{Tasks}.Task/DelayPromise").Value("_timer"),
        Waits.In($"{Tasks}.Task/DelayPromiseWithCancellation"),
        Waits.In($"{Tasks}.Task/WhenAllPromise"),
        Waits.In($"{Tasks}.Task/TwoTaskWhenAnyPromise`1"),
        Waits.In($"{Tasks}.TaskFactory/CompleteOnInvokePromise`1"),
        Waits.In($"{Tasks}.Task/CancellationPromise`1").Value("_task"),
        Waits.In($"{Tasks}.ValueTask/ValueTaskSourceAsTask").Value("_source"),
        Waits.In($"{Tasks}.Sources.ManualResetValueTaskSourceCore`1").Value("_continuationState"),
        Results.In($"{Tasks}.ValueTask").Value("_obj"),
        Results.In($"{Tasks}.ValueTask`1").Value("_obj"),
        Results.In($"{Tasks}.Task`1").Value("m_result"),
        new LibraryHook(CoreLibrary, HookScope.Tests, "which test has started a task").In($"{Tasks}.Task").Value("CapturedContext"),
    ];

    /// <summary>The name of its thread. The other threads that the runtime names are never leaks.</summary>
    public static readonly LibraryHook LongRunningThread =
        new LibraryHook(CoreLibrary, HookScope.Stops, "whether a long-running task is leaked").Text(".NET Long Task");

    public static readonly LibraryHook CollectionVersion =
        new LibraryHook(CoreLibrary, HookScope.Tests, "changes of static collections that a test undoes")
            .In("System.Collections.Generic.List`1").Value("_version", "version");

    public static readonly LibraryHook WeakTarget =
        new LibraryHook(CoreLibrary, HookScope.Runs, NetworkHooks.IdleConnections).In("System.WeakReference`1").Value("Target");

    public static readonly LibraryHook TimerHandler =
        new LibraryHook("System.ComponentModel.TypeConverter", HookScope.Runs, "whether a System.Timers.Timer outlives its program")
            .In("System.Timers.Timer").Value("_onIntervalElapsed");

    public static readonly LibraryHook[] OfSpans =
    [
        Spans.In("System.Diagnostics.ActivitySource").Value("<Name>k__BackingField"),
        .. Spans.In("System.Diagnostics.Activity").Values(
            "_displayName", "<OperationName>k__BackingField", "<Duration>k__BackingField", "_statusCode", "_statusDescription", "_tags"),
        Spans.In("System.Diagnostics.Activity/TagsLinkedList").Value("_first"),
        .. Spans.In("System.Diagnostics.DiagNode`1").Values("Next", "Value"),
    ];
}
