namespace SimGraph.Runtime.Probes;

/// <summary>
/// Lets a simulation see the mistakes of a stop path that usually have no effect: a wait that has lost its token, a skipped release, a
/// request without an answer, and a stop that is not awaited. Production has no observer.
/// </summary>
internal interface IStopObserver
{
    /// <summary>A call that may wait begins with a token that can never be cancelled.</summary>
    void WaitsWithoutToken(string wait);

    /// <summary>Registers something that its holder must release. Disposing the result ends the lease, and is idempotent.</summary>
    /// <param name="what">The kind of lease, for the report.</param>
    /// <param name="expiry">Ends the lease too. For example, a cancelled token holds no callbacks.</param>
    IDisposable BeginLease(string what, CancellationToken expiry = default);

    /// <summary>A server takes a request from its queue. It then owes the answer, even if the client gives up meanwhile.</summary>
    /// <param name="connection">Identifies the connection.</param>
    /// <param name="request">Its number on that connection. One answer also serves the repetitions that precede it.</param>
    /// <param name="kind">The kind of request, for the report.</param>
    /// <param name="expiry">Cancelled when the connection ends.</param>
    void Accepts(object connection, ulong request, object kind, CancellationToken expiry = default);

    /// <summary>Acts as <see cref="Accepts"/>, for a handler that must have answered when it disposes the result.</summary>
    IDisposable Handles(object connection, ulong request, object kind, CancellationToken expiry);

    /// <summary>The server answers a request, whether or not it has reported it as accepted.</summary>
    void Answers(object connection, ulong request);

    /// <summary>The server cannot answer any more, and ends all its connections instead.</summary>
    void AbandonsRequests();

    /// <summary>Called at the end of a stop or a closing, which the result may delay.</summary>
    /// <param name="stopped">A scope, the path of a file or a lock, or the address of a connection or a listener.</param>
    Task ProlongAsync(object stopped);
}
