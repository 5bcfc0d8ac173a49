namespace SimGraph.Simulation.Kernel;

/// <summary>Cancels a token when a <see cref="WorkLimit"/> is reached, or when another token is cancelled.</summary>
internal sealed class WorkTimeout : IDisposable
{
    private readonly Lock _gate = new();
    private readonly CancellationTokenSource _source;
    private readonly WorkLimit _limit;
    private readonly Timer _timer;
    private bool _isDisposed;

    /// <param name="limit">May be <see cref="Timeout.InfiniteTimeSpan"/>.</param>
    /// <param name="process">The process that does the work; null for this one.</param>
    /// <param name="cancellation">The other token.</param>
    public WorkTimeout(TimeSpan limit, int? process, CancellationToken cancellation)
    {
        _source = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        _limit = new WorkLimit(limit, process);
        _timer = new Timer(_ => Sample());
        _timer.Change(limit == Timeout.InfiniteTimeSpan ? limit : _limit.Interval, Timeout.InfiniteTimeSpan);
    }

    public CancellationToken Token => _source.Token;

    public void Dispose()
    {
        lock (_gate)
        {
            _isDisposed = true;
            _timer.Dispose();
            _source.Dispose();
        }
    }

    private void Sample()
    {
        lock (_gate)
        {
            if (_isDisposed)
            {
                return;
            }

            if (_limit.Sample())
            {
                _source.Cancel();
            }
            else
            {
                _timer.Change(_limit.Interval, Timeout.InfiniteTimeSpan);
            }
        }
    }
}
