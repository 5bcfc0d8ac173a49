using SimGraph.Runtime.Concurrency;

namespace SimGraph.Query;

/// <summary>The writing end of a result stream, for use by its producer only.</summary>
public sealed class ResultWriter<T>
{
    private readonly Mailbox<T> _items;

    internal ResultWriter(Mailbox<T> items) => _items = items;

    /// <summary>Writes a result, waiting for room.</summary>
    /// <param name="item">The result.</param>
    /// <param name="cancellation">The token that the producer was given.</param>
    /// <exception cref="OperationCanceledException">The stream was cancelled or disposed; the producer must end.</exception>
    public async ValueTask WriteAsync(T item, CancellationToken cancellation)
    {
        if (_items.TryPost(item))
        {
            cancellation.ThrowIfCancellationRequested();
            return;
        }

        if (!await _items.PostAsync(item, cancellation))
        {
            throw new OperationCanceledException("the stream is closed");
        }
    }
}
