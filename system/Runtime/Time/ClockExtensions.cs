// Built only on TimeProvider.CreateTimer and TaskCompletionSource: Coyote does not control Task.Delay with a TimeProvider, and Task.Delay
// without one would ignore virtual time.

using SimGraph.Runtime.Probes;

namespace SimGraph.Runtime.Time;

/// <summary>Delays and elapsed time on a <see cref="TimeProvider"/>.</summary>
public static class ClockExtensions
{
    /// <summary>The monotonic time since an arbitrary origin. Only differences are meaningful.</summary>
    public static TimeSpan Elapsed(this TimeProvider clock)
    {
        ArgumentNullException.ThrowIfNull(clock);
        return clock.GetElapsedTime(0, clock.GetTimestamp());
    }

    /// <summary>Completes after <paramref name="delay"/> of monotonic time, or immediately if it is zero or negative.</summary>
    /// <exception cref="OperationCanceledException">The token was cancelled first.</exception>
    public static Task DelayAsync(this TimeProvider clock, TimeSpan delay, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(clock);
        StopObserver.CheckToken("the clock", cancellationToken);
        return cancellationToken.IsCancellationRequested ? Task.FromCanceled(cancellationToken)
            : delay <= TimeSpan.Zero ? Task.CompletedTask
            : new DelayWait(clock, delay, throws: true, cancellationToken).Task;
    }

    /// <summary>Acts as <see cref="DelayAsync"/>, but returns false if the token was cancelled first.</summary>
    internal static Task<bool> TryDelayAsync(this TimeProvider clock, TimeSpan delay, CancellationToken cancellationToken)
    {
        StopObserver.CheckToken("the clock", cancellationToken);
        return cancellationToken.IsCancellationRequested ? Task.FromResult(false)
            : delay <= TimeSpan.Zero ? Task.FromResult(true)
            : new DelayWait(clock, delay, throws: false, cancellationToken).Task;
    }

    /// <summary>
    /// Returns a task that completes successfully when the token is cancelled. Unregister the registration when it is no longer needed.
    /// </summary>
    public static Task WhenCancelledAsync(this CancellationToken cancellationToken, out CancellationTokenRegistration registration)
    {
        StopObserver.CheckToken("a cancellation", cancellationToken);
        var cancelled = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        registration = cancellationToken.UnsafeRegister(static state => ((TaskCompletionSource)state!).TrySetResult(), cancelled);
        return cancelled.Task;
    }
}
