namespace Large.Tests;

/// <summary>Owns tasks. The type argument only makes distinct classes, because one object of each class is stopped early.</summary>
public sealed class Worker<T>
{
    private readonly TaskCompletionSource _stopped = new();
    private int _rounds;

    /// <summary>Waits for 1 ms, then for 2 ms and so on, and finally for the stop.</summary>
    public void Start(int delays = 0) => _ = RunAsync(delays, _stopped.Task);

    /// <summary>Starts work that the stop does not end.</summary>
    public void StartUntil(Task end) => _ = RunAsync(delays: 0, end);

    public void Stop() => _stopped.TrySetResult();

    public void Close(int[] codes) => _ = codes.Length > 0 && _stopped.TrySetResult();

    private async Task RunAsync(int delays, Task end)
    {
        for (int milliseconds = 1; milliseconds <= delays; milliseconds++)
        {
            await Task.WhenAny(Task.Delay(milliseconds), end);
        }

        await end;
        _rounds++;
    }
}
