using System.Threading.Tasks.Sources;
using SimGraph.Runtime;

namespace SimGraph.Simulation.Kernel;

/// <summary>
/// The result of calls that end at once, which notices whether the caller looks at it. It is complete from the start, so it adds no step
/// to a run. One serves all calls of a world.
/// </summary>
internal sealed class TrackedResult : IValueTaskSource
{
    /// <summary>The call whose result nobody has looked at; null if there is none.</summary>
    public (string Call, object Target)? Ignored { get; private set; }

    /// <summary>The result of a call.</summary>
    public ValueTask TrackAsync(string call, object target)
    {
        // The first call that is ignored stays, so that it is reported.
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
        Invariant.Check(false, "nobody waits for a result that is complete");
}
