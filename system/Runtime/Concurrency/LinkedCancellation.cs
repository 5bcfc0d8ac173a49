namespace SimGraph.Runtime.Concurrency;

/// <summary>
/// A token that is cancelled when either of two others is. Unlike a linked <see cref="CancellationTokenSource"/>, its disposal never blocks
/// on a cancellation in progress. Dispose it to unregister its callbacks.
/// </summary>
internal sealed class LinkedCancellation : IDisposable
{
    private readonly CancellationTokenSource _source = new();
    private readonly TokenSubscription _first;
    private readonly TokenSubscription _second;

    /// <summary>Links two tokens.</summary>
    public LinkedCancellation(CancellationToken first, CancellationToken second)
    {
        _first = first.Subscribe(static state => ((CancellationTokenSource)state!).Cancel(), _source);
        _second = second.Subscribe(static state => ((CancellationTokenSource)state!).Cancel(), _source);
    }

    /// <summary>The linked token.</summary>
    public CancellationToken Token => _source.Token;

    /// <inheritdoc/>
    public void Dispose()
    {
        _first.Dispose();
        _second.Dispose();
    }
}
