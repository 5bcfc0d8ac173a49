using System.Reflection;

namespace SimGraph.Simulation.Kernel.Tasks;

/// <summary>Finds out whether this process hides tasks or timers from the simulator. A run there proves nothing, and must not pass.</summary>
internal static class TrackingGap
{
    public const string ViolationName = "harness.inconclusive";

    private const string PreviewVariable = "DOTNET_RuntimeAsync";

    /// <summary>What the simulator cannot see, and why; null if it sees everything.</summary>
    public static string? Reason { get; } = Find();

    private static string? Find()
    {
        if (Environment.Version.Major == 10 && Environment.GetEnvironmentVariable(PreviewVariable) == "1")
        {
            return $"{PreviewVariable}=1 turns on the preview of runtime-async, whose waiting methods .NET 10 does not reveal. "
                + "Target .NET 11, or build and run the test without runtime-async";
        }

        try
        {
            return ActiveTaskHook.Instance is not null && ReadsSamples() ? null
                : $".NET {Environment.Version} does not reveal its waiting methods and failed tasks in the way that SimGraph knows";
        }
        catch (TypeInitializationException failure) when (failure.GetBaseException() is MissingMemberException gap)
        {
            return gap.Message;
        }
    }

    // A field that a later runtime has renamed would read as "no state machine", or as "no exception".
    private static bool ReadsSamples()
    {
        var source = new TaskCompletionSource();
        var awaited = new ValueTask(source.Task);
        Task waiting = WaitAsync(awaited);
        bool readsWait = TaskInternals.StateMachineOf(waiting) is { } machine && TaskInternals.AwaitedBy(machine) == source.Task
            && TaskInternals.IsAwaited(source.Task);
        var failure = new TargetException();
        var failed = Task.FromException(failure);
        return readsWait && TaskInternals.UnobservedExceptionOf(failed) == failure && failed.Exception is not null;
    }

#pragma warning disable RS0030 // The sample must not capture the context of a test framework, which would wait for it.
    private static async Task WaitAsync(ValueTask awaited) => await awaited.ConfigureAwait(false);
#pragma warning restore RS0030
}
