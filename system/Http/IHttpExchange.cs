namespace SimGraph.Http;

/// <summary>
/// One request and its answer, without the server that carries them: Kestrel in production, a test or a simulated client elsewhere. Used
/// by one task at a time.
/// </summary>
public interface IHttpExchange
{
    /// <summary>Such as GET, in upper case.</summary>
    string Method { get; }

    /// <summary>
    /// True for what may change something, by its method (RFC 9110, 9.2.1). A query changes nothing: it is posted because it has a body.
    /// </summary>
    bool AsksForChange =>
        Method is not ("GET" or "HEAD" or "OPTIONS" or "TRACE") && (Method, Target.Split('?')[0]) is not ("POST", "/query");

    /// <summary>
    /// Path and query as they were sent, with their percent-encoding. A scheme and a host before them (RFC 9112, 3.2.2) are not in it:
    /// that host is the header Host.
    /// </summary>
    string Target { get; }

    /// <summary>Who asks, as well as it is known: the subject of the client's certificate, or its address.</summary>
    string Client { get; }

    /// <summary>A header of the request, by its name in any case; null when it is missing.</summary>
    string? Header(string name);

    /// <summary>Cancelled when nobody waits for the answer any more.</summary>
    CancellationToken Aborted { get; }

    /// <summary>Reads the whole body; null when it is longer than that.</summary>
    /// <exception cref="OperationCanceledException">The token was cancelled, or the client is gone.</exception>
    /// <exception cref="RequestBodyException">The body is malformed, or comes too slowly.</exception>
    ValueTask<ReadOnlyMemory<byte>?> ReadBodyAsync(int bytesMax, CancellationToken cancellationToken);

    /// <summary>
    /// Reads the next bytes of a body of any length, as they were sent; none at its end. They are valid until the next call. By default
    /// the whole body is one part.
    /// </summary>
    /// <param name="offset">How many bytes earlier calls have returned.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    /// <exception cref="OperationCanceledException">The token was cancelled, or the client is gone.</exception>
    /// <exception cref="RequestBodyException">The body is malformed, or comes too slowly.</exception>
    async ValueTask<ReadOnlyMemory<byte>> ReadBodyPartAsync(long offset, CancellationToken cancellationToken) => offset > 0
        ? default
        : await ReadBodyAsync(Array.MaxLength, cancellationToken) ?? throw new RequestBodyException("it is too long", isTooSlow: false);

    /// <summary>Begins the answer; once.</summary>
    /// <exception cref="OperationCanceledException">The token was cancelled, or the client is gone.</exception>
    ValueTask BeginAsync(HttpHead head, CancellationToken cancellationToken);

    /// <summary>Sends bytes of the answer at once; waits while the client does not read.</summary>
    /// <exception cref="OperationCanceledException">The token was cancelled, or the client is gone.</exception>
    ValueTask WriteAsync(ReadOnlyMemory<byte> bytes, CancellationToken cancellationToken);

    /// <summary>Breaks the connection off, so that an answer that has begun and will not be whole does not look so.</summary>
    void Cut();
}
