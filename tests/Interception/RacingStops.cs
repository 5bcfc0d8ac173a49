using System.Collections.Concurrent;

namespace SimGraph.Tests.Interception;

/// <summary>A stop that races with a call, or its repair. No race has an await inside it.</summary>
internal interface IRacingStop
{
    void Submit();

    Task StopAsync();
}

internal sealed class FlagBeforeLock(bool isRepaired) : IRacingStop
{
    private readonly List<Task> _jobs = [];
    private bool _isStopped;

    public void Submit()
    {
        if (!_isStopped)
        {
            lock (_jobs)
            {
                _jobs.AddRange(isRepaired && _isStopped ? [] : [WorkAsync()]);
            }
        }
    }

    public Task StopAsync()
    {
        lock (_jobs)
        {
            _isStopped = true;
            return Task.WhenAll(_jobs);
        }
    }

    private static async Task WorkAsync() => await Task.Delay(5000);
}

internal sealed class CounterAfterCheck(bool isRepaired) : IRacingStop
{
    private int _running;
    private volatile bool _isStopped;

    public void Submit()
    {
        if (!_isStopped)
        {
            Interlocked.Increment(ref _running);
            _ = WorkAsync(isRefused: isRepaired && _isStopped);
        }
    }

    public async Task StopAsync()
    {
        for (_isStopped = true; Volatile.Read(ref _running) > 0;)
        {
            await Task.Delay(1);
        }
    }

    private async Task WorkAsync(bool isRefused)
    {
        await Task.Delay(isRefused ? 0 : 1);
        Interlocked.Decrement(ref _running);
    }
}

#pragma warning disable CA1001 // The token source holds no timer and no handle.
internal sealed class LazyWorker(bool isRepaired) : IRacingStop
#pragma warning restore CA1001
{
    private readonly ConcurrentDictionary<int, Task> _workers = [];
    private readonly CancellationTokenSource _stop = new();

    public void Submit()
    {
        lock (isRepaired ? _workers : new object())
        {
            if (!_stop.IsCancellationRequested && !_workers.ContainsKey(1))
            {
                _workers[1] = LoopAsync();
            }
        }
    }

    public Task StopAsync()
    {
        lock (_workers)
        {
            _stop.Cancel();
            return Task.WhenAll(_workers.Values);
        }
    }

    private async Task LoopAsync()
    {
        await Task.Delay(Timeout.Infinite, _stop.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await Task.Delay(100);
    }
}

internal sealed class ActAfterRelease(bool isRepaired) : IRacingStop
{
    private readonly Lock _gate = new();
    private Task _job = Task.CompletedTask;
    private bool _isStopped;

    public void Submit()
    {
        lock (_gate)
        {
            if (_isStopped || isRepaired)
            {
                _job = _isStopped ? _job : WorkAsync(_job);
                return;
            }
        }

        _job = WorkAsync(_job);
    }

    public Task StopAsync()
    {
        lock (_gate)
        {
            _isStopped = true;
            return _job;
        }
    }

    private static async Task WorkAsync(Task earlier) => await Task.WhenAll(earlier, Task.Delay(100));
}

/// <summary>Is sound. Its stop waits for a signal, which is the last statement of the loop.</summary>
#pragma warning disable CA1001 // The token source holds no timer and no handle.
internal sealed class SignallingLoop
#pragma warning restore CA1001
{
    private readonly CancellationTokenSource _stop = new();
    private readonly TaskCompletionSource _done = new();

    public SignallingLoop() => _ = LoopAsync();

    public Task StopAsync()
    {
        _stop.Cancel();
        return _done.Task;
    }

    private async Task LoopAsync()
    {
        await Task.Delay(Timeout.Infinite, _stop.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await FinishAsync();
    }

    private async Task FinishAsync()
    {
        await Task.Delay(1);
        _done.SetResult();
    }
}
