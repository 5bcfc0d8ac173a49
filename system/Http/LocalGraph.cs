using System.Collections.Immutable;
using SimGraph.Query;
using SimGraph.Replication.Client;
using SimGraph.Runtime.Time;
using SimGraph.Storage.Graph;

namespace SimGraph.Http;

/// <summary>
/// The state of this node or read replica, which may lag the cluster. There is no state until the first entry is applied. Reads are refused
/// until then, because the graph would look empty regardless of what the cluster holds.
/// </summary>
/// <remarks>A read replica has no barrier, so all its answers may be stale.</remarks>
internal sealed class LocalGraph(
    Func<LocalProgress> progress, Func<GraphStore?> graph, ReadBarrier? barrier, TimeProvider clock, TimeSpan requestTimeout)
{
    private const string AtLeast = "at-least";
    private const string Stale = "stale";
    private const int SourcePolls = 10;

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(5);

    // Long enough for the first election of a cluster that is starting.
    private static readonly TimeSpan LeaderTimeout = TimeSpan.FromSeconds(5);

    private volatile bool _hasState;

    /// <summary>The parameters with which a request chooses how current its answer must be.</summary>
    public static ImmutableArray<string> Parameters { get; } = [AtLeast, Stale];

    // Long enough for an election, and short enough that the client still has time to ask another member.
    private TimeSpan BarrierTimeout => requestTimeout / 6;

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

    /// <summary>Waits until the state is as current as the request demands: by default, it includes every acknowledged write.</summary>
    /// <exception cref="HttpProblemException">There is no state, or it cannot be shown to be current.</exception>
    public async Task<GraphStore> WaitAsync(HttpCall call)
    {
        ulong index = (ulong)call.Number(AtLeast, 0, 0, long.MaxValue);
        bool mustBeCurrent = MustBeCurrent(call);
        if (index > 0 && progress().Applied < index)
        {
            await WaitForIndexAsync(index, call.Cancellation);
        }

        // A member that is about to receive its first entries can wait for them at the barrier.
        if (!HasState && !(mustBeCurrent && progress().KnowsLeader))
        {
            RequireState();
        }

        if (mustBeCurrent)
        {
            await PassBarrierAsync(call.Cancellation);
        }

        return graph() ?? throw NotRunning();
    }

    /// <summary>Confirms for an open stream that the state still follows the cluster, unless the request accepts a stale one.</summary>
    /// <exception cref="HttpProblemException">That cannot be shown.</exception>
    public Task ConfirmAsync(HttpCall call) => call.Text(Stale) is "" or "true" ? Task.CompletedTask
        : barrier is null ? WaitForSourceAsync(call.Cancellation)
        : PassBarrierAsync(call.Cancellation);

    /// <summary>Whether the request chooses how current its answer must be.</summary>
    public static bool IsChosenBy(HttpCall call) => call.Text(AtLeast) is not null || call.Text(Stale) is not null;

    public async Task<GraphAnswer> AskAsync(HttpCall call, GraphQuery query)
    {
        using GraphView view = new(await WaitAsync(call), call.Reader);
        return await view.AskAsync(query, call.Cancellation);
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

    private static HttpProblemException NotCurrent(string reason) => new(
        503, "not-current", $"this node may lack acknowledged writes: {reason}; ask another one, or pass {Stale}=true to read what it has");

    private static HttpProblemException NoState(LocalProgress now) => new(503, "no-state", now.Reason);

    private void RequireState()
    {
        if (!HasState && progress() is { Applied: 0 } now)
        {
            throw graph() is null ? NotRunning() : NoState(now);
        }
    }

    private bool MustBeCurrent(HttpCall call) => call.Text(Stale) switch
    {
        null => barrier is not null && call.Text(AtLeast) is null,
        "" or "true" => false,
        "false" when barrier is not null => true,
        "false" => throw new HttpProblemException(421, "read-replica", "the answers of a read replica may be stale: ask a member"),
        var other => throw HttpProblemException.BadRequest($"{Stale}={other}: true or false is required"),
    };

    private async Task PassBarrierAsync(CancellationToken cancellation)
    {
        using Deadline deadline = Deadline.After(clock, BarrierTimeout, cancellation);
        try
        {
            await barrier!.PassAsync(deadline.Token);
        }
        catch (Exception exception) when (
            exception is RequestRefusedException || (exception is OperationCanceledException && deadline.Expired))
        {
            RequireState();
            throw NotCurrent(exception is RequestRefusedException ? exception.Message
                : $"within {BarrierTimeout.TotalSeconds:0.###} s, it has not reached a leader and caught up with it");
        }
    }

    /// <summary>Gives a read replica as long as a member to get over an election, or to switch to another source.</summary>
    private async Task WaitForSourceAsync(CancellationToken cancellation)
    {
        for (int polls = 0; progress().IsCutOff; polls++)
        {
            await (polls < SourcePolls ? clock.DelayAsync(BarrierTimeout / SourcePolls, cancellation)
                : throw NotCurrent("this read replica keeps up with no member that has a leader"));
        }
    }

    private async Task WaitForIndexAsync(ulong index, CancellationToken cancellation)
    {
        using Deadline deadline = Deadline.After(clock, requestTimeout, cancellation);
        try
        {
            while (progress() is var now && now.Applied < index)
            {
                if (now.IsRefused)
                {
                    throw NoState(now);
                }

                await clock.DelayAsync(PollInterval, deadline.Token);
            }
        }
        catch (OperationCanceledException) when (!HasState || deadline.Expired)
        {
            // The reason for the missing state is more useful than the time limit.
            RequireState();
            throw new HttpProblemException(
                504, "time-limit", $"this node has not applied entry {index} within {requestTimeout.TotalSeconds:0.###} s");
        }
    }
}
