namespace SimGraph.Simulation.Kernel;

/// <summary>A continuation that is ready to run. Its key holds a random priority (high half) and a sequence number (low half).</summary>
internal readonly struct ReadyItem(ulong key, SimulatedTask task, SendOrPostCallback callback, object? state, long cause, object? trail)
{
    public readonly ulong Key = key;
    public readonly SimulatedTask Task = task;
    public readonly SendOrPostCallback Callback = callback;
    public readonly object? State = state;
    public readonly long Cause = cause;
    public readonly object? Trail = trail;
}
