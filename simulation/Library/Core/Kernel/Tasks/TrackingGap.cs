using System.Reflection;
using System.Runtime.CompilerServices;

namespace SimGraph.Simulation.Kernel.Tasks;

/// <summary>Finds out whether this process hides its tasks from the simulator. A run there proves nothing, and must not pass.</summary>
internal static class TrackingGap
{
    public const string ViolationName = "harness.inconclusive";

    /// <summary>What the simulator cannot see, and why; null if it sees everything.</summary>
    public static string? Reason { get; } = Find();

    private static string? Find()
    {
        try
        {
            return ActiveTaskHook.Instance is { } hook && ReadsSamples(hook) ? null
                : $".NET {Environment.Version} does not reveal its waiting methods and failed tasks in the way that SimGraph knows";
        }
        catch (Exception failure) when (failure.GetBaseException() is MissingMemberException or TypeLoadException)
        {
            return failure.GetBaseException().Message;
        }
    }

    // On a runtime that works differently, a task would silently not be listed, or read as having no state machine or no exception.
    [MethodImpl(MethodImplOptions.NoInlining)]
    private static bool ReadsSamples(ActiveTaskHook hook)
    {
        TaskTracker? outer = hook.Enter(tracker: null);
        Task waiting = WaitAsync(new EndlessWait());
        bool readsWait = hook.TakeLatest() == waiting && TaskInternals.StateMachineOf(waiting) is not null;
        hook.Leave(outer);
        var failure = new TargetException();
        var failed = Task.FromException(failure);
        return readsWait && TaskInternals.UnobservedExceptionOf(failed) == failure && failed.Exception is not null
            && InnerFrames.Find(static method => method.DeclaringType == typeof(TrackingGap)) is not null;
    }

    private static async Task WaitAsync(EndlessWait wait) => await wait;

    private sealed class EndlessWait : INotifyCompletion
    {
        private Action? _continuation;

        public bool IsCompleted => _continuation is not null;

        public EndlessWait GetAwaiter() => this;

        public void OnCompleted(Action continuation) => _continuation = continuation;

        public void GetResult() => _continuation = null;
    }
}
