// This class and the other checks of a model give these results:
// - Two results for the same input give no verdict (exit code 5). Each handler runs twice. Of an IStateSpace, the first 4,096 calls do,
//   then one in 64, and every call of a violation. If the code can read a clock or make a Guid, every call runs twice, and a pass says so.
// - Code that can draw random numbers without a seed is inconclusive, unless there is a violation.
// - A change of a field of the model, or of a static field that its code uses, gives no verdict, even if that is a cache. It is
//   inconclusive if the field holds something that is refused in a state. Fields of generated code are exempt.
// - Code that can start a thread, a timer or a task on the pool, write a file or an environment variable, or use a socket, gives no
//   verdict, even if no step takes that branch.
// - An exception in a task that nobody observes, or in an async void method, is a violation.
// - A Debug.Assert or another [Conditional] check that the build has removed is inconclusive. In another assembly than the model's, the
//   pass names it.

using System.Runtime.ExceptionServices;

namespace SimGraph.Simulation.States;

/// <summary>Checks what a call of a user's model has done besides returning. It belongs to the thread of one search or replay.</summary>
internal sealed class ModelGuard(ModelSurroundings surroundings, bool isReplay) : IDisposable
{
    // Comparing the data outside the state costs a credit for each of its values, and each call earns a few. So small data is compared
    // after every call, and large data after the first calls, then from time to time, and at the end.
    private const int ValuesAtFirst = 1 << 20;
    private const int ValuesPerCall = 4;

    private readonly LostFailures _failures = new(surroundings.Code);
    private long _credit = ValuesAtFirst;

    /// <summary>In a replay, every call gets every check.</summary>
    public bool IsReplay => isReplay;

    /// <summary>Whether a sample of the calls is not enough to trust that they are deterministic.</summary>
    public bool RepeatsAllCalls { get; } = isReplay || surroundings.Code.Calls(HiddenEffects.ReadsClockOrId);

    /// <summary>Call it after each call of the model. Throws the failure of a task that nobody has observed.</summary>
    /// <exception cref="ImpureStepException">Data outside the state has changed.</exception>
    public void Returned()
    {
        _credit += ValuesPerCall;
        if (isReplay || _credit >= surroundings.Size)
        {
            _credit -= surroundings.Size;
            surroundings.Verify();
        }

        if (_failures.Find(isThorough: isReplay) is { } failure)
        {
            ExceptionDispatchInfo.Throw(failure);
        }
    }

    /// <inheritdoc cref="Returned()"/>
    public T Returned<T>(T result)
    {
        Returned();
        return result;
    }

    /// <summary>Returns an unobserved failure that was not yet visible after its call.</summary>
    public Exception? FindLateFailure() => _failures.FindLate();

    public void Dispose() => _failures.Dispose();
}
