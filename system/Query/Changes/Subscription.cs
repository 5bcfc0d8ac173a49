using Microsoft.Extensions.Logging;
using SimGraph.Runtime.Tasks;

namespace SimGraph.Query;

/// <summary>
/// One subscriber of a <see cref="ChangeFeed"/>: its handler is called with one notice at a time, in order, on a task of its own.
/// Thread-safe.
/// </summary>
public sealed class Subscription : IAsyncDisposable
{
    private readonly ChangeFeed _feed;
    private readonly TaskScope _scope;
    private readonly ChangeQueue _queue;
    private readonly Func<ChangeNotice, CancellationToken, Task> _handler;
    private Exception? _failure;

    internal Subscription(ChangeFeed feed, TaskScope scope, string name, Func<ChangeNotice, CancellationToken, Task> handler, ulong after)
    {
        _feed = feed;
        _scope = scope;
        _queue = new ChangeQueue(feed.Options.QueueMax, feed.Options.QueueBytesMax);
        _handler = handler;
        Name = name;
        After = after;
    }

    /// <summary>The subscriber's name, for reports.</summary>
    public string Name { get; }

    /// <summary>Every change after this index is delivered, either individually or as part of a missed range.</summary>
    public ulong After { get; }

    /// <summary>The exception from the handler that ended the subscription; null if there was none.</summary>
    public Exception? Failure => Volatile.Read(ref _failure);

    /// <summary>
    /// Ends the subscription without waiting: no new notification starts, but one in progress may still run. A handler calls this to end
    /// its own subscription, and the current notification is then the last.
    /// </summary>
    public void Close()
    {
        _feed.Remove(this);
        _queue.Close();
    }

    /// <summary>
    /// Ends the subscription, cancels any running notification and waits for it. No notification runs after the call returns. Idempotent. A
    /// handler must call <see cref="Close"/> instead, or it would wait for itself.
    /// </summary>
    /// <exception cref="StopTimeoutException">The handler did not return within <see cref="ChangeFeedOptions.StopLimit"/>; a later call
    /// waits again.</exception>
    public async ValueTask DisposeAsync()
    {
        Close();
        await _scope.StopAsync(_feed.Options.StopLimit);
    }

    internal void Start() => _scope.Run("notify", NotifyAsync);

    /// <summary>The notices that the handler has not completed, in any order; null once the subscription has ended.</summary>
    internal ChangeNotice[]? ListPending() => _queue.ListPending();

    /// <summary>Returns false if the queue is full and the notice is missed.</summary>
    internal bool Offer(ChangeNotice notice) => _queue.Add(notice);

    private async Task NotifyAsync(CancellationToken stopping)
    {
        while (await _queue.TakeAsync(stopping) is { } notice)
        {
            stopping.ThrowIfCancellationRequested();
            try
            {
                await _handler(notice, stopping);
            }
            catch (OperationCanceledException) when (stopping.IsCancellationRequested)
            {
                return;
            }
#pragma warning disable CA1031 // Handlers are external code: a failure is logged and ends only that subscription.
            catch (Exception exception)
#pragma warning restore CA1031
            {
                Volatile.Write(ref _failure, exception);
                QueryLog.HandlerFailed(_feed.Logger, Name, notice.First, exception);
                Close();
                return;
            }
        }
    }
}
