using SimGraph.Runtime.Probes;

namespace SimGraph.Runtime.Concurrency;

/// <summary>Callbacks on tokens whose disposal never blocks.</summary>
internal static class CancellationExtensions
{
    /// <summary>
    /// Invokes a callback when the token is cancelled, or immediately if it already is. Dispose the result to unregister.
    /// </summary>
    public static TokenSubscription Subscribe(
        this CancellationToken cancellationToken, Action<object?, CancellationToken> callback, object? state) =>
        NeedsCallback(cancellationToken) ? new(cancellationToken.UnsafeRegister(callback, state), cancellationToken) : default;

    /// <summary>
    /// Invokes a callback when the token is cancelled, or immediately if it already is. Dispose the result to unregister.
    /// </summary>
    public static TokenSubscription Subscribe(this CancellationToken cancellationToken, Action<object?> callback, object? state) =>
        NeedsCallback(cancellationToken) ? new(cancellationToken.UnsafeRegister(callback, state), cancellationToken) : default;

    private static bool NeedsCallback(CancellationToken cancellationToken)
    {
        StopObserver.CheckToken("a cancellation", cancellationToken);
        return cancellationToken != Uninterrupted.Token;
    }
}
