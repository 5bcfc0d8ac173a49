using System.Text;
using SimGraph.Hosting.Guest.Calls;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Tests.Rows;
using SimGraph.Hosting.Model.Channel;
using SimGraph.Hosting.Requests.Calls;
using SimGraph.Hosting.Requests.Coverage;
using SimGraph.Hosting.Requests.Outcomes;
using SimGraph.Hosting.Requests.Rows;
using SimGraph.Hosting.Requests.Trials;
using SimGraph.Hosting.Requests.Trials.Caches;

namespace SimGraph.Hosting.Guest.Tests.Requests;

/// <summary>Lets a request fill its cache and a partner change the data, and then reads with and without the cache.</summary>
internal sealed class CacheTrial(RequestRun run, RequestCopies copies, RequestTrial trial)
{
    private static readonly TimeSpan TimeLimit = TimeSpan.FromSeconds(RequestOutcome.TimeoutSeconds);

    // An entry that outlasts the last of these waits counts as permanent.
    private static readonly int[] WaitMinutes = [1, 9, 51, 24 * 60, 31 * 24 * 60];

    private int _databases;

    /// <summary>Returns the calls with which a request has loaded rows.</summary>
    public static ObservedCall[] LoadsOf(RequestOutcome outcome) =>
        [.. outcome.Calls.Where(static call => call is { Owner: not CallOwners.Background, Protocol.HasRows: true })];

    public TrialResult Execute()
    {
        _databases = run.Rows.Databases;
        if (trial.Kind.UsesReplica)
        {
            AddReplica();
        }

        run.Calls.Begin();
        long step = run.World.Scheduler.Steps;
        ArmedFault? fault = run.Arm(trial);
        Task<WebAnswer> read = copies.SendAsync(trial, CallOwners.Request, CancellationToken.None);
        run.Wait(() => read.IsCompleted || fault is { IsInjected: true }, TimeLimit);
        run.Sleep(IHeldCall.ExecutionTime);
        Task<WebAnswer> write = copies.SendAsync(trial, CallOwners.Other, CancellationToken.None);
        run.Wait(() => write.IsCompleted, read.IsCompleted ? TimeLimit : RequestTrial.HoldTime);
        run.Calls.Disarm();
        if (Statuses.IsServerError(copies.StatusOf(write)))
        {
            copies.Retry(trial, CallOwners.Other);
        }

        RequestOutcome first = copies.Observe(trial, copies.StatusOf(read), otherStatus: null, step, earlierCalls: 0);
        RequestOutcome next = copies.Retry(trial, CallOwners.Request);
        var result = new TrialResult(trial, first) { IsInjected = fault?.IsInjected ?? true, Second = next };
        int loads = LoadsOf(first).Count(static call => call.Owner == CallOwners.Request);
        if (LoadsOf(next).Length >= loads || !Statuses.IsSuccess(next.Status) || ReadFresh(next) is not { } fresh)
        {
            return result;
        }

        List<RequestOutcome> later = [];
        foreach (int minutes in WaitMinutes.TakeWhile(_ => !trial.Kind.UsesReplica && later.LastOrDefault(next).Answer != fresh.Answer))
        {
            copies.Background.Skip(TimeSpan.FromMinutes(minutes));
            later.Add(copies.Complete(trial, CallOwners.Request));
        }

        return result with { Fresh = fresh, Later = later, HasWaited = copies.Hosts.FindFrozenClock() is null };
    }

    private void AddReplica()
    {
        run.FrozenGaps ??= [.. run.Rows.Gaps, .. run.Calls.Gaps];
        copies.Hosts.AddReplica();
    }

    // The second answer comes from the new cache, and so has the same form as that of the old one.
    private RequestOutcome? ReadFresh(RequestOutcome next)
    {
        WatchedConnection[] all = [.. run.Calls.Connections.Where(static one => one.Protocol?.SwapCommand is not null)];
        WatchedConnection[] caches = Array.FindAll(all, one => one == Array.Find(all, other => other.Server == one.Server));
        Array.ForEach(caches, Swap);
        AddReplica();
        RequestTrial onReplica = new(new WriteOnReplicaTrial());
        RequestOutcome cold = copies.Complete(onReplica, CallOwners.Other), warm = copies.Complete(onReplica, CallOwners.Other);
        Array.ForEach(caches, Swap);
        bool hasSameData = run.Rows.Databases == _databases && !warm.HasUnknownRows && Caller.Unsimulated(() => Keeps(warm, next, cold));
        bool hasAnswer = Statuses.IsSuccess(warm.Status) || warm.Status == Statuses.NotFound;

        // A replica that has made the change may have filled its cache with it.
        bool isFresh = trial.Kind.UsesReplica || LoadsOf(cold).Length > LoadsOf(next).Length;
        bool isValid = !copies.Hosts.HasFailed && hasSameData && hasAnswer && isFresh;
        run.HostGap = isValid ? null : RequestGaps.CacheNotChecked;
        return isValid ? warm : null;
    }

    private static bool Keeps(RequestOutcome after, RequestOutcome before, RequestOutcome load)
    {
        return Read(after).SequenceEqual(Read(before));

        IEnumerable<string> Read(RequestOutcome outcome) =>
            outcome.Rows.Where(row => LoadsOf(load).Any(call => TableNames.IsRead(row.Table, call))).Select(RecordCodec.Encode);
    }

    private void Swap(WatchedConnection cache)
    {
        var link = new LoopbackLink(run.Session.Process, cache.Server.Machine, cache.Server.Port);
        try
        {
            link.Send(Encoding.ASCII.GetBytes(cache.Protocol!.SwapCommand!));
            link.Receive(1);
            link.Close();
        }
        catch (DatabaseException)
        {
            // The new host then loads nothing, which leaves a gap.
        }
    }
}
