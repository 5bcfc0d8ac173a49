namespace SimGraph.Runtime.Probes;

/// <summary>
/// Lets a simulation see the mistakes of a stop path that usually have no effect: a wait that has lost its token, a skipped release, and a
/// stop that is not awaited. Production has no observer.
/// </summary>
internal interface IStopObserver
{
    /// <summary>A call that may wait begins with a token that can never be cancelled.</summary>
    void WaitsWithoutToken(string wait);

    /// <summary>Registers something that its holder must release. Disposing the result ends the lease, and is idempotent.</summary>
    /// <param name="what">The kind of lease, for the report.</param>
    /// <param name="expiry">Ends the lease too. For example, a cancelled token holds no callbacks.</param>
    /// <returns>Null if the observer does not check leases.</returns>
    IDisposable? BeginLease(string what, CancellationToken expiry = default);

    /// <summary>Called at the end of a stop or a closing, which the result may delay.</summary>
    /// <param name="stopped">A scope, the path of a file or a lock, or the address of a connection or a listener.</param>
    Task ProlongAsync(object stopped);
}
