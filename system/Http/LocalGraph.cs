using SimGraph.Runtime.Time;
using SimGraph.Storage.Graph;

namespace SimGraph.Http;

/// <summary>
/// The state of this node or read replica, which may lag the cluster. There is no state until the first entry is applied. Reads are refused
/// until then, because the graph would look empty regardless of what the cluster holds.
/// </summary>
internal sealed class LocalGraph(Func<LocalProgress> progress, Func<GraphStore?> graph, TimeProvider clock, TimeSpan requestTimeout)
{
    public const string AtLeast = "at-least";

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(5);

    // Long enough for the first election of a cluster that is starting.
    private static readonly TimeSpan LeaderTimeout = TimeSpan.FromSeconds(5);

    private volatile bool _hasState;

    // Cached because a state is never lost, so most requests need not read the status.
    private bool HasState
    {
        get
        {
            if (!_hasState && progress().Applied > 0)
            {
                _hasState = true;
            }

            return _hasState;
        }
    }

    /// <summary>Waits until the state has reached the request's <c>at-least</c> index.</summary>
    /// <exception cref="HttpProblemException">There is no state.</exception>
    public async Task<GraphStore> WaitAsync(HttpCall call, CancellationToken cancellation)
    {
        ulong index = (ulong)call.Number(AtLeast, 0, 0, long.MaxValue);
        if (index > 0 && !HasState)
        {
            await WaitForFirstStateAsync(cancellation);
        }

        RequireState();
        while (progress().Applied < index)
        {
            await clock.DelayAsync(PollInterval, cancellation);
        }

        return graph() ?? throw NotRunning();
    }

    /// <exception cref="HttpProblemException">There is no state.</exception>
    public void RequireState()
    {
        if (!HasState && progress() is { Applied: 0 } now)
        {
            throw graph() is null ? NotRunning() : NoState(now);
        }
    }

    /// <summary>Forwards a read to the cluster. A node without a state waits only briefly for a leader.</summary>
    public async Task<GraphAnswer> ForwardAsync(Func<CancellationToken, Task<GraphAnswer>> ask, CancellationToken cancellation)
    {
        if (HasState)
        {
            return await ask(cancellation);
        }

        if (progress() is { IsRefused: true } refused)
        {
            throw NoState(refused);
        }

        using (Deadline deadline = Deadline.After(clock, LeaderTimeout < requestTimeout ? LeaderTimeout : requestTimeout / 2, cancellation))
        {
            try
            {
                return await ask(deadline.Token);
            }
            catch (OperationCanceledException) when (deadline.Expired)
            {
                if (progress() is { Applied: 0, KnowsLeader: false } now)
                {
                    throw NoState(now);
                }
            }
        }

        return await ask(cancellation);
    }

    private static HttpProblemException NotRunning() => new(503, "not-running", "this node has not started or has stopped");

    private static HttpProblemException NoState(LocalProgress now) => new(503, "no-state", now.Reason);

    private async Task WaitForFirstStateAsync(CancellationToken cancellation)
    {
        using Deadline deadline = Deadline.After(clock, requestTimeout, cancellation);
        try
        {
            while (progress() is { Applied: 0, IsRefused: false })
            {
                await clock.DelayAsync(PollInterval, deadline.Token);
            }
        }
        catch (OperationCanceledException) when (!HasState)
        {
            // The reason for the missing state is more useful than the time limit.
            RequireState();
        }
    }
}
