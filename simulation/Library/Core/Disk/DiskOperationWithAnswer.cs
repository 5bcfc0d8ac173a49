using System.Threading.Tasks.Sources;
using SimGraph.Runtime.Disk;

namespace SimGraph.Simulation.Disk;

/// <summary>A call in flight that has a result. Awaited once.</summary>
internal abstract class DiskOperationWithAnswer<T>(SimulatedDisk disk, string path)
    : DiskOperation(disk, path), IValueTaskSource<T>, IValueTaskSource
{
    // Continuations are posted to the task that awaits; inline ones only complete another promise.
    private ManualResetValueTaskSourceCore<T> _answer;

    internal ValueTask<T> Answer => new(this, _answer.Version);

    /// <summary>Completes like <see cref="Answer"/>, but without the result.</summary>
    internal ValueTask End => new(this, _answer.Version);

    public T GetResult(short token) => _answer.GetResult(token);

    void IValueTaskSource.GetResult(short token) => _answer.GetResult(token);

    public ValueTaskSourceStatus GetStatus(short token) => _answer.GetStatus(token);

    public void OnCompleted(Action<object?> continuation, object? state, short token, ValueTaskSourceOnCompletedFlags flags) =>
        _answer.OnCompleted(continuation, state, token, flags);

    /// <summary>Applies the call to the disk.</summary>
    /// <exception cref="DiskException">The call fails.</exception>
    protected abstract T Apply();

    protected sealed override void Complete()
    {
        try
        {
            T result = Apply();
            Process!.Rules?.CallEnds(Series, Owner, (GetType(), Path), BegunAt, failure: null);
            _answer.SetResult(result);
        }
        catch (DiskException failure)
        {
            Disk.NoteFailure(Process!, failure);
            Process!.DiskRules?.CallFails(this, failure);
            Process!.Rules?.CallEnds(Series, Owner, (GetType(), Path), BegunAt, failure);
            _answer.SetException(failure);
        }
    }
}
