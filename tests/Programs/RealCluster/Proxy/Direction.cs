namespace SimGraph.RealCluster.Proxy;

/// <summary>The faults that affect traffic in one direction between two endpoints, on all connections. Thread-safe.</summary>
internal sealed class Direction
{
    private readonly object _gate = new();
    private TaskCompletionSource? _cut;
    private TimeSpan _delay;
    private int _bytesPerSecond;

    /// <summary>Holds back all traffic until healed. To a TCP application, total packet loss looks the same.</summary>
    public void Cut()
    {
        lock (_gate)
        {
            _cut ??= new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        }
    }

    /// <summary>Delays all traffic without reordering it.</summary>
    public void Delay(TimeSpan delay)
    {
        lock (_gate)
        {
            _delay = delay;
        }
    }

    public void Clog(int bytesPerSecond)
    {
        lock (_gate)
        {
            _bytesPerSecond = bytesPerSecond;
        }
    }

    /// <summary>Ends all faults and releases the traffic that was held back.</summary>
    public void Heal()
    {
        TaskCompletionSource? cut;
        lock (_gate)
        {
            cut = _cut;
            _cut = null;
            _delay = TimeSpan.Zero;
            _bytesPerSecond = 0;
        }

        cut?.TrySetResult();
    }

    /// <summary>Waits for the transit time of this many bytes, and until any cut is healed.</summary>
    public async Task PassAsync(int bytes, CancellationToken cancellationToken)
    {
        TimeSpan delay;
        lock (_gate)
        {
            delay = _delay;
            if (_bytesPerSecond > 0)
            {
                delay += TimeSpan.FromSeconds((double)bytes / _bytesPerSecond);
            }
        }

        if (delay > TimeSpan.Zero)
        {
            await Task.Delay(delay, cancellationToken);
        }

        while (Held() is { } held)
        {
            await held.WaitAsync(cancellationToken);
        }
    }

    private Task? Held()
    {
        lock (_gate)
        {
            return _cut?.Task;
        }
    }
}
