using SimGraph.Runtime.Time;

namespace SimGraph.Http;

/// <summary>
/// Remembers the status of the answer, sends no body to a HEAD request, and disconnects a client that reads nothing for too long: it
/// may be gone without a word.
/// </summary>
internal sealed class AnsweredExchange(IHttpExchange exchange, TimeProvider clock, TimeSpan writeLimit) : IHttpExchange
{
    private readonly bool _isHead = exchange.Method == "HEAD";
    private bool _isStream;

    /// <summary>0 while it was not; then no other answer can begin.</summary>
    public int Status { get; private set; }

    /// <summary>True when nobody waits for the answer any more.</summary>
    public bool IsOver { get; private set; }

    /// <summary>True when a HEAD request has all that it asked for, and whatever would write the body may end.</summary>
    public bool IsHeadAnswered => _isHead && Status != 0;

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
        await exchange.BeginAsync(head, cancellationToken);
        Status = head.Status;
        _isStream = head.Length is null;
    }

    public ValueTask WriteAsync(ReadOnlyMemory<byte> bytes, CancellationToken cancellationToken)
    {
        if (_isHead)
        {
            // Nothing else ends a stream whose end is far away, or never comes.
            return _isStream ? throw new OperationCanceledException("a HEAD request gets no body") : ValueTask.CompletedTask;
        }

        return SendAsync(bytes, cancellationToken);
    }

    public void Cut()
    {
        if (!IsHeadAnswered)
        {
            IsOver = true;
            exchange.Cut();
        }
    }

    private async ValueTask SendAsync(ReadOnlyMemory<byte> bytes, CancellationToken cancellationToken)
    {
        using Deadline deadline = Deadline.After(clock, writeLimit, cancellationToken);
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
