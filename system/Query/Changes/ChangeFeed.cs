// Notifies subscribers of changes applied to the graph. The publisher is the task that applies log entries, and it never blocks: each
// subscriber has its own bounded queue and task, and a slow subscriber is notified of the index range that it missed. Nothing is dropped
// silently.
//
// Concurrency model: one lock orders publications and subscriptions, so a subscriber sees every change after the index at which it
// subscribed, and none before. Handlers run outside the lock.

using Microsoft.Extensions.Logging;
using SimGraph.Runtime;
using SimGraph.Runtime.Probes;
using SimGraph.Runtime.Tasks;
using SimGraph.Storage.Graph;

namespace SimGraph.Query;

/// <summary>Publishes the changes of a graph. Thread-safe.</summary>
public sealed class ChangeFeed : IGraphChangeSink, IAsyncDisposable
{
    private readonly object _gate = new();
    private readonly TaskScope _scope;
    private readonly IProbes _probes;

    [LongLived(RetentionReason.Subscriptions)]
    private readonly List<Subscription> _subscriptions = [];

    private ulong _last;
    private bool _closed;

    /// <summary>Creates a feed without subscribers.</summary>
    /// <param name="platform">Provides logging and probes.</param>
    /// <param name="owner">The parent scope; stopping it also stops the feed.</param>
    /// <param name="applied">The index of the last entry already applied to the graph.</param>
    /// <param name="options">The limits of the feed.</param>
    /// <exception cref="ScopeStoppedException">The owner is stopped.</exception>
    public ChangeFeed(IPlatform platform, TaskScope owner, ulong applied, ChangeFeedOptions options)
    {
        ArgumentNullException.ThrowIfNull(platform);
        ArgumentNullException.ThrowIfNull(owner);
        ArgumentNullException.ThrowIfNull(options);
        options.Validate();
        Options = options;
        Logger = platform.Logging.CreateLogger("SimGraph.Query");
        _probes = platform.Probes;
        _last = applied;
        _scope = owner.CreateChild("changes");
    }

    internal ChangeFeedOptions Options { get; }

    internal ILogger Logger { get; }

    /// <summary>The index of the last change that was published.</summary>
    internal ulong Last
    {
        get
        {
            lock (_gate)
            {
                return _last;
            }
        }
    }

    /// <summary>Calls a handler with every change from now on.</summary>
    /// <param name="name">Names the subscriber in reports.</param>
    /// <param name="handler">
    /// Receives one notice at a time, in order, and a token that is cancelled when the subscription ends; it must then return promptly. An
    /// exception ends the subscription (<see cref="Subscription.Failure"/>).
    /// </param>
    /// <exception cref="ObjectDisposedException">The feed is stopping or has stopped.</exception>
    /// <exception cref="QueryLimitException">There are too many subscribers.</exception>
    public Subscription Subscribe(string name, Func<ChangeNotice, CancellationToken, Task> handler)
    {
        ArgumentException.ThrowIfNullOrEmpty(name);
        ArgumentNullException.ThrowIfNull(handler);
        Subscription? subscription = null;
        try
        {
            lock (_gate)
            {
                ObjectDisposedException.ThrowIf(_closed, this);
                if (_subscriptions.Count == Options.SubscribersMax)
                {
                    throw new QueryLimitException(
                        $"there are {Options.SubscribersMax} subscribers: end one, or raise {nameof(ChangeFeedOptions.SubscribersMax)}");
                }

                subscription = new Subscription(this, _scope.CreateChild(name), name, handler, _last);
                _subscriptions.Add(subscription);
            }

            subscription.Start();
            return subscription;
        }
        catch (ScopeStoppedException exception)
        {
            subscription?.Close();
            throw new ObjectDisposedException("cannot subscribe: the change feed is stopped", exception);
        }
    }

    public void Applied(ulong index, GraphCommand command, GraphOutcome outcome)
    {
        ArgumentNullException.ThrowIfNull(command);
        ArgumentNullException.ThrowIfNull(outcome);
        if (outcome.IsApplied)
        {
            Publish(ChangeNotice.Of(index, command, outcome));
        }
    }

    public void Replaced(ulong index)
    {
        lock (_gate)
        {
            if (index > _last)
            {
                Offer(ChangeNotice.Missed(_last + 1, index));
            }
        }
    }

    /// <summary>
    /// Ends every subscription and waits for running handlers. Later changes are not delivered. Idempotent and safe to call concurrently.
    /// Must not be awaited by a handler.
    /// </summary>
    /// <exception cref="StopTimeoutException">A handler did not return within <see cref="ChangeFeedOptions.StopLimit"/>; a later call
    /// waits again.</exception>
    public async Task StopAsync()
    {
        Subscription[] subscriptions;
        lock (_gate)
        {
            _closed = true;
            subscriptions = [.. _subscriptions];
        }

        foreach (Subscription subscription in subscriptions)
        {
            subscription.Close();
        }

        await _scope.StopAsync(Options.StopLimit);
    }

    public async ValueTask DisposeAsync() => await StopAsync();

    internal void Remove(Subscription subscription)
    {
        lock (_gate)
        {
            _subscriptions.Remove(subscription);
        }
    }

    private void Publish(ChangeNotice notice)
    {
        lock (_gate)
        {
            Invariant.Check(notice.First > _last, "changes are published in the order of the log, each once");
            Offer(notice);
        }
    }

    /// <summary>
    /// Called under the lock, which orders publications and subscriptions. This is safe because enqueuing runs no handler.
    /// </summary>
    private void Offer(ChangeNotice notice)
    {
        _last = notice.Last;
        foreach (Subscription subscription in _subscriptions)
        {
            if (!subscription.Offer(notice))
            {
                _probes.Reachable("query.change-missed");
            }
        }
    }
}
