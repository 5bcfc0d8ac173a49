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
