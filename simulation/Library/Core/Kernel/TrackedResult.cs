using System.Threading.Tasks.Sources;
using SimGraph.Runtime;

namespace SimGraph.Simulation.Kernel;

/// <summary>
/// A result for synchronously completed calls that detects whether the caller awaits it. It is already complete, so it adds no step to a
/// run. One instance serves all calls in a world.
/// </summary>
internal sealed class TrackedResult : IValueTaskSource
{
    /// <summary>The call whose result has not been awaited; null if there is none.</summary>
    public (string Call, object Target)? Ignored { get; private set; }

    public ValueTask TrackAsync(string call, object target)
    {
        // Keep the first ignored call, so that it is the one reported.
        if (Ignored is not null)
        {
            return ValueTask.CompletedTask;
        }

        Ignored = (call, target);
        return new ValueTask(this, 0);
    }

    public void GetResult(short token) => Ignored = null;

    public ValueTaskSourceStatus GetStatus(short token)
    {
        Ignored = null;
        return ValueTaskSourceStatus.Succeeded;
    }

    public void OnCompleted(Action<object?> continuation, object? state, short token, ValueTaskSourceOnCompletedFlags flags) =>
        Invariant.Check(false, "a completed result gets no continuation");
}
