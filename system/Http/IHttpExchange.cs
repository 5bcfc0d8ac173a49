namespace SimGraph.Http;

/// <summary>
/// One request and its response, independent of the transport: Kestrel in production, otherwise a test or a simulated client. Used by one
/// task at a time.
/// </summary>
public interface IHttpExchange
{
    /// <summary>The HTTP method in upper case, such as GET.</summary>
    string Method { get; }

    /// <summary>
    /// True if the method is not safe (RFC 9110, 9.2.1). A query is the exception: it is read-only, and uses POST only because it has a
    /// body.
    /// </summary>
    bool AsksForChange =>
        Method is not ("GET" or "HEAD" or "OPTIONS" or "TRACE") && (Method, Target.Split('?')[0]) is not ("POST", "/query");

    /// <summary>
    /// The path and query string as sent, still percent-encoded. The scheme and host of an absolute target (RFC 9112, 3.2.2) are removed,
    /// and that host is returned as the Host header.
    /// </summary>
    string Target { get; }

    /// <summary>The best available identity of the client: the subject of its certificate, or its address.</summary>
    string Client { get; }

    /// <summary>Returns a request header by its case-insensitive name, or null if it is missing.</summary>
    string? Header(string name);

    /// <summary>Cancelled when the client disconnects.</summary>
    CancellationToken Aborted { get; }

    /// <summary>Reads the entire body; returns null if it exceeds <paramref name="bytesMax"/>.</summary>
    /// <exception cref="OperationCanceledException">The token was cancelled, or the client is gone.</exception>
    /// <exception cref="RequestBodyException">The body is malformed or arrives too slowly.</exception>
    ValueTask<ReadOnlyMemory<byte>?> ReadBodyAsync(int bytesMax, CancellationToken cancellationToken);

    /// <summary>
    /// Reads the next raw chunk of a body of any length; empty at the end. The bytes are valid until the next call. By default the entire
    /// body is one chunk.
    /// </summary>
    /// <param name="offset">How many bytes earlier calls have returned.</param>
    /// <param name="cancellationToken">Cancels the wait.</param>
    /// <exception cref="OperationCanceledException">The token was cancelled, or the client is gone.</exception>
    /// <exception cref="RequestBodyException">The body is malformed or arrives too slowly.</exception>
    async ValueTask<ReadOnlyMemory<byte>> ReadBodyPartAsync(long offset, CancellationToken cancellationToken) => offset > 0
        ? default
        : await ReadBodyAsync(Array.MaxLength, cancellationToken) ?? throw new RequestBodyException("it is too long", isTooSlow: false);

    /// <summary>Begins the response. Called at most once.</summary>
    /// <exception cref="OperationCanceledException">The token was cancelled, or the client is gone.</exception>
    ValueTask BeginAsync(HttpHead head, CancellationToken cancellationToken);

    /// <summary>Sends response bytes without buffering; waits while the client is not reading.</summary>
    /// <exception cref="OperationCanceledException">The token was cancelled, or the client is gone.</exception>
    ValueTask WriteAsync(ReadOnlyMemory<byte> bytes, CancellationToken cancellationToken);

    /// <summary>Aborts the connection, so that a partial response cannot be mistaken for a complete one.</summary>
    void Cut();
}
