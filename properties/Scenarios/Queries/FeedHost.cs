using SimGraph.Query;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Storage.Graph;

namespace SimGraph.Properties.Queries;

/// <summary>Owns a change feed: publishes to it, and stops and replaces it at random moments.</summary>
#pragma warning disable CA1001 // Its scopes are stopped, one after the other, by StopAsync.
internal sealed class FeedHost
#pragma warning restore CA1001
{
    private readonly QueryMachine _machine;
    private readonly SortedDictionary<ulong, (GraphCommand Command, GraphOutcome Outcome)> _published = [];
    private readonly HashSet<ChangeFeed> _stopped = [];
    private TaskScope _scope;
    private int _count;
    private ulong _applied;

    public FeedHost(QueryMachine machine)
    {
        _machine = machine;
        Last = machine.Graph.Applied;
        Open();
    }

    /// <summary>The current feed; it may be stopping.</summary>
    public ChangeFeed Feed { get; private set; }

    /// <summary>Index of the last change that was published.</summary>
    public ulong Last { get; private set; }

    public void Publish(ulong index, GraphCommand command, GraphOutcome outcome)
    {
        if (outcome.IsApplied)
        {
            _published.Add(index, (command, outcome));
            Last = index;
        }

        _applied = index;
        Feed.Applied(index, command, outcome);
    }

    /// <summary>Gives another feed the changes that it lacks. Returns false if the writer has yet to publish those of the state.</summary>
    public bool TryPublishAgain(ChangeFeed feed, ulong state)
    {
        foreach ((ulong index, (GraphCommand command, GraphOutcome outcome)) in _published.Where(one => one.Key > feed.Last))
        {
            feed.Applied(index, command, outcome);
        }

        return state <= _applied;
    }

    public GraphCommand? FindPublished(ulong index) => _published.GetValueOrDefault(index).Command;

    /// <summary>Counts the changes published between two indexes, inclusive.</summary>
    public int CountPublished(ulong first, ulong last)
    {
        int count = 0;
        foreach (ulong index in _published.Keys)
        {
            count += index >= first && index <= last ? 1 : 0;
        }

        return count;
    }

    /// <summary>Whether a stop of the feed has been requested.</summary>
    public bool WasStopped(ChangeFeed feed) => _stopped.Contains(feed);

    public async Task RunAsync(CancellationToken cancellation)
    {
        Random random = _machine.Platform.Random.Get("feed-host");
        while (_machine.Plan.FeedLife > TimeSpan.Zero)
        {
            await _machine.Platform.Clock.DelayAsync(QueryMachine.Below(random, 2 * _machine.Plan.FeedLife), cancellation);
            if (_machine.IsEnding)
            {
                return;
            }

            await StopAsync();
            Open();
        }
    }

    public async Task StopAsync()
    {
        TaskScope scope = _scope;
        ChangeFeed feed = Feed;
        _stopped.Add(feed);
        using (_machine.Within("a stop of the feed"))
        {
            await feed.StopAsync();
            _machine.CheckNothingLives(scope, "a stop of the feed");
            await feed.StopAsync();
        }

        try
        {
            feed.Subscribe("late", static (_, _) => Task.CompletedTask);
            _machine.Violated("stopped-feed-took-subscriber", "a feed accepted a subscriber after its stop had returned");
        }
        catch (ObjectDisposedException)
        {
            // Expected.
        }

        await scope.StopAsync();
    }

    [System.Diagnostics.CodeAnalysis.MemberNotNull(nameof(_scope), nameof(Feed))]
    private void Open()
    {
        _scope = new TaskScope(_machine.Platform.Tasks, $"feed-{++_count}");

        // Allows one subscription per client, so that a leaked slot is detected.
        int clients = _machine.Plan.Subscribers + _machine.Plan.Readers;
        var options = new ChangeFeedOptions
        {
            QueueMax = _machine.Plan.FeedQueue, QueueBytesMax = _machine.Plan.FeedBytes, SubscribersMax = Math.Max(1, clients),
        };
        Feed = new ChangeFeed(_machine.Platform, _scope, Last, options);
    }
}
