using SimGraph.Runtime.Probes;

namespace SimGraph.Runtime.Concurrency;

/// <summary>
/// A callback registered on a token. Unlike a <see cref="CancellationTokenRegistration"/>, its disposal does not wait for a running
/// callback. That would block a thread on another task's progress, which the simulation's schedulers cannot resolve. The callback must
/// therefore be harmless if it runs late.
/// </summary>
internal readonly struct TokenSubscription : IDisposable
{
    private readonly CancellationTokenRegistration _registration;
    private readonly IDisposable? _lease;

    internal TokenSubscription(CancellationTokenRegistration registration, CancellationToken token)
    {
        _registration = registration;
        _lease = StopObserver.Current?.BeginLease("a callback on a token", token);
    }

    /// <summary>Unregisters the callback, unless it has already started.</summary>
    public void Dispose()
    {
        _lease?.Dispose();
        _registration.Unregister();
    }
}
