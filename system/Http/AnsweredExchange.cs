using SimGraph.Runtime.Probes;
using SimGraph.Runtime.Time;

namespace SimGraph.Http;

/// <summary>
/// Records the response status, omits the body for HEAD requests, and disconnects a client that stops reading for too long, since it may
/// have vanished without closing the connection.
/// </summary>
internal sealed class AnsweredExchange(IHttpExchange exchange, TimeProvider clock, TimeSpan writeTimeout) : IHttpExchange
{
    private readonly bool _isHead = exchange.Method == "HEAD";
    private bool _isStream;

    /// <summary>The response status; 0 until the response has begun. After that, no other response can begin.</summary>
    public int Status { get; private set; }

    /// <summary>True once the connection has been aborted.</summary>
    public bool IsAborted { get; private set; }

    /// <summary>True once the headers for a HEAD request are sent, so the code that would write the body can stop.</summary>
    public bool IsHeadAnswered => _isHead && Status != 0;

    /// <summary>Names the cluster in the response; null until the request has passed the access control.</summary>
    public ClusterHeader? Cluster { get; set; }

    public string Method => exchange.Method;

    public string Target => exchange.Target;

    public string Client => exchange.Client;

    public CancellationToken Aborted => exchange.Aborted;

    public string? Header(string name) => exchange.Header(name);

    public ValueTask<ReadOnlyMemory<byte>> ReadBodyPartAsync(long offset, CancellationToken cancellationToken) =>
        exchange.ReadBodyPartAsync(offset, cancellationToken);

    public ValueTask<ReadOnlyMemory<byte>?> ReadBodyAsync(int bytesMax, CancellationToken cancellationToken) =>
        exchange.ReadBodyAsync(bytesMax, cancellationToken);

    public async ValueTask BeginAsync(HttpHead head, CancellationToken cancellationToken)
    {
        await exchange.BeginAsync(Cluster?.AddTo(head) ?? head, cancellationToken);
        StopObserver.Current?.Answers(this, request: 0);
        Status = head.Status;
        _isStream = head.Length is null;
    }

    public ValueTask WriteAsync(ReadOnlyMemory<byte> bytes, CancellationToken cancellationToken)
    {
        if (_isHead)
        {
            // Only an exception can stop a long or endless stream.
            return _isStream ? throw new OperationCanceledException("a HEAD request gets no body") : ValueTask.CompletedTask;
        }

        return SendAsync(bytes, cancellationToken);
    }

    public void Cut()
    {
        if (!IsHeadAnswered)
        {
            IsAborted = true;
            StopObserver.Current?.Answers(this, request: 0);
            exchange.Cut();
        }
    }

    private async ValueTask SendAsync(ReadOnlyMemory<byte> bytes, CancellationToken cancellationToken)
    {
        using Deadline deadline = Deadline.After(clock, writeTimeout, cancellationToken);
        try
        {
            await exchange.WriteAsync(bytes, deadline.Token);
        }
        catch (OperationCanceledException) when (deadline.Expired)
        {
            Cut();
            throw;
        }
    }
}
