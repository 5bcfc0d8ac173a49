using System.Text;
using SimGraph.Hosting.Guest.Calls;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Tests.Rows;
using SimGraph.Hosting.Model.Channel;
using SimGraph.Hosting.Requests.Calls;
using SimGraph.Hosting.Requests.Comparison;
using SimGraph.Hosting.Requests.Coverage;
using SimGraph.Hosting.Requests.Outcomes;
using SimGraph.Hosting.Requests.Rows;
using SimGraph.Hosting.Requests.Trials;

namespace SimGraph.Hosting.Guest.Tests.Requests;

/// <summary>After a trial with a cached load and a partner, reads again: with the cache, without it, and while time passes.</summary>
internal sealed class CacheCheck(RequestRun run, RequestCopies copies, RequestTrial trial)
{
    // A random choice between two rows rarely repeats on so many hosts.
    private const int HostsWithoutPartner = 5;

    // With a pause of a minute, these reads cover more than a day.
    private const int SteadyReads = 1600;

    // Each wait ends within this multiple of the one before. So steady reads outlast a fixed expiry that those waits have met.
    private const int ReadsBeyondExpiry = 40;

    // An entry that outlasts the last of these waits counts as permanent.
    private static readonly double[] WaitMinutes = [0.25, 1, 4, 9, 47, 24 * 60, 31 * 24 * 60];

    private readonly ControlHosts _hosts = new(run, copies);

    private int Reader => trial.PartnerReads ? CallOwners.Other : CallOwners.Request;

    /// <summary>Returns the calls with which a request has loaded rows.</summary>
    public static ObservedCall[] LoadsOf(RequestOutcome outcome) =>
        [.. outcome.Calls.Where(static call => call is { Owner: not CallOwners.Background, Protocol.IsSql: true })];

    public TrialResult Complete(TrialResult result)
    {
        RequestOutcome next = copies.Retry(trial, Reader);
        result = result with { Second = next };
        int loads = LoadsOf(result.First).Count(static call => call.Owner == CallOwners.Request);
        if (LoadsOf(next).Length >= loads || !Statuses.IsSuccess(next.Status) || ReadFresh(next) is not var (cold, fresh))
        {
            return result;
        }

        result = result.With(ControlKind.NewHost, cold).With(ControlKind.NewCaches, fresh);
        if (trial.PartnerReads)
        {
            for (int host = 0; host < HostsWithoutPartner && next.Answer != fresh.Answer && run.Rows.Restore(); host++)
            {
                result = result.With(ControlKind.WithoutCause, _hosts.SendToNext());
            }

            return result;
        }

        // One more host reveals what each load generates, such as a random tag.
        bool isInMemory = next.Calls.All(static call => call.Protocol.Role != ServerRole.Cache);
        if (run.Plan.Trial is not null && isInMemory && next.Answer != fresh.Answer)
        {
            result = result.With(ControlKind.NewHost, _hosts.SendToNext());
        }

        // The old host is asked again. If its answer has changed too, the command itself has caused the difference.
        result = result.With(ControlKind.OldCaches, run.Plan.IsQuery ? null : copies.Complete(trial, Reader));

        // Screening leaves the wait to the run that confirms it.
        if (run.Plan.Trial is null || trial.UsesReplica)
        {
            return result;
        }

        List<RequestOutcome> later = ReadLater(next, fresh);
        return result with { Later = later, HasWaited = copies.Hosts.FindFrozenClock() is null };
    }

    private List<RequestOutcome> ReadLater(RequestOutcome next, RequestOutcome fresh)
    {
        List<RequestOutcome> later = [];
        TimeSpan period = run.Plan.ReadPeriod;
        if (period == TimeSpan.Zero)
        {
            foreach (double minutes in WaitMinutes.TakeWhile(_ => later.LastOrDefault(next).Answer != fresh.Answer))
            {
                copies.Background.Skip(TimeSpan.FromMinutes(minutes));
                later.Add(copies.Complete(trial, CallOwners.Request));
            }

            return later;
        }

        int readsOfDay = (int)Math.Ceiling(CacheEvidence.Permanence / period);
        int reads = readsOfDay is > ReadsBeyondExpiry and <= SteadyReads ? readsOfDay : ReadsBeyondExpiry;
        var servers = new IdleServers(run);
        bool hasLoaded = false;
        for (int read = 0; read < reads && !hasLoaded; read++)
        {
            servers.Pause();
            copies.Background.Jump(period);
            run.Calls.Begin();
            hasLoaded =
                copies.SendCopy([], 0) != next.Status || LoadsOf(next with { Calls = run.Calls.Calls }).Length > LoadsOf(next).Length;
        }

        servers.End();
        return [copies.Complete(trial, CallOwners.Request)];
    }

    // The second answer comes from the new cache, and so has the same form as that of the old one.
    private (RequestOutcome Cold, RequestOutcome Warm)? ReadFresh(RequestOutcome next)
    {
        WatchedConnection[] caches = _hosts.SwapCaches();

        // Screening tries only the caches that it can restore, and those need no new host.
        if (run.Plan.Trial is not null)
        {
            _hosts.Start();
        }

        RequestTrial reader = trial.PartnerReads ? trial : new RequestTrial(Reference.Once);
        RequestOutcome cold = _hosts.Send(reader), warm = _hosts.Send(reader);
        _hosts.SwapCaches(caches);
        bool hasSameData = !warm.HasUnknownRows && Caller.Unsimulated(() => Keeps(warm, next, cold));
        bool hasAnswer = Statuses.IsSuccess(warm.Status) || warm.Status is Statuses.NotFound or Statuses.Forbidden;

        // A replica that has made the change may have filled its cache with it.
        bool isFresh = trial.UsesReplica || LoadsOf(cold).Length > LoadsOf(next).Length
            || Caller.Unsimulated(() => LoadsOf(cold).Any(load => TableNames.ReadsTable(load) && !next.HasCall(load.Name)));
        bool isValid = _hosts.AreValid && hasSameData && hasAnswer && isFresh;
        run.HostGap = isValid ? run.HostGap : RequestGaps.CacheNotChecked;
        return isValid ? (cold, warm) : null;
    }

    private static bool Keeps(RequestOutcome after, RequestOutcome before, RequestOutcome load)
    {
        return Read(after).SequenceEqual(Read(before));

        // The tables that a command writes itself are left out.
        IEnumerable<string> Read(RequestOutcome outcome) => outcome.Rows
            .Where(row => LoadsOf(load).Any(row.IsReadBy))
            .Where(row => !LoadsOf(before).Any(call => TableNames.IsWritten(row.Table, call))).Select(RecordCodec.Encode);
    }
}
