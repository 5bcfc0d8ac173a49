// Concurrency model: the timer, the outer token and disposal may race on different threads. Disposal never blocks and releases both the
// timer and the registration; a callback that is already running then cancels a token that is no longer in use. The source itself is not
// disposed: it holds no timer or wait handle, and a late Cancel on it must stay harmless.

using SimGraph.Runtime.Concurrency;

namespace SimGraph.Runtime.Time;

/// <summary>A token that is cancelled by another token or by a timeout, whichever comes first. Dispose it to release its timer.</summary>
public sealed class Deadline : IDisposable
{
    private readonly CancellationTokenSource _source = new();
    private readonly CancellationToken _outer;
    private readonly TokenSubscription _subscription;
    private readonly ITimer _timer;

    private Deadline(TimeProvider clock, TimeSpan timeout, CancellationToken outer)
    {
        _outer = outer;
        _timer = clock.CreateTimer(
            static state => ((CancellationTokenSource)state!).Cancel(), _source, timeout, Timeout.InfiniteTimeSpan);
        _subscription = outer.Subscribe(static state => ((CancellationTokenSource)state!).Cancel(), _source);
    }

    /// <summary>The token that is cancelled at the deadline.</summary>
    public CancellationToken Token => _source.Token;

    /// <summary>True when the time ran out and the outer token was not cancelled.</summary>
    public bool Expired => _source.IsCancellationRequested && !_outer.IsCancellationRequested;

    /// <summary>Starts a deadline.</summary>
    /// <param name="clock">The clock whose monotonic time is used.</param>
    /// <param name="limit">The timeout; must be greater than zero.</param>
    /// <param name="outer">Also cancels the deadline's token.</param>
    public static Deadline After(TimeProvider clock, TimeSpan limit, CancellationToken outer)
    {
        ArgumentNullException.ThrowIfNull(clock);
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(limit, TimeSpan.Zero);
        return new Deadline(clock, limit, outer);
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _timer.Dispose();
        _subscription.Dispose();
    }
}
