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
    private const int ControlHosts = 5;

    // With a pause of a minute, these reads cover more than a day.
    private const int SteadyReads = 1600;

    // Each wait ends within this multiple of the one before. So steady reads outlast a fixed expiry that those waits have met.
    private const int ReadsBeyondExpiry = 40;

    // An entry that outlasts the last of these waits counts as permanent.
    private static readonly double[] WaitMinutes = [0.25, 1, 4, 9, 47, 24 * 60, 31 * 24 * 60];

    private readonly int _databases = run.Rows.Databases;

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

        if (trial.PartnerReads)
        {
            return result with { Fresh = fresh, Cold = next.Answer == fresh.Answer ? [] : [cold, .. RepeatOnNewHosts()] };
        }

        bool isInMemory = next.Calls.All(static call => call.Protocol.Role != ServerRole.Cache);
        if (run.Plan.Trial is not null && isInMemory && next.Answer != fresh.Answer)
        {
            result = result with { FreshAgain = SendToNewHost() };
        }

        // The old host is asked again. If its answer has changed too, the command itself has caused the difference.
        result = result with { CachedAgain = run.Plan.IsQuery ? null : copies.Complete(trial, Reader) };

        // Screening leaves the wait to the run that confirms it.
        if (run.Plan.Trial is null || trial.UsesReplica)
        {
            return result with { Fresh = fresh };
        }

        List<RequestOutcome> later = ReadLater(next, fresh);
        return result with { Fresh = fresh, Later = later, HasWaited = copies.Hosts.FindFrozenClock() is null };
    }

    private IEnumerable<RequestOutcome> RepeatOnNewHosts()
    {
        for (int host = 0; host < ControlHosts && run.Rows.Restore(); host++)
        {
            yield return SendToNewHost();
        }
    }

    private RequestOutcome SendToNewHost()
    {
        copies.Hosts.RemoveReplica();
        copies.Hosts.AddReplica();
        return copies.Complete(new RequestTrial(Reference.Once) { UsesReplica = true }, CallOwners.Other);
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
        WatchedConnection[] all = [.. run.Calls.Connections.Where(static one => one.Protocol?.SwapCommand is not null)];
        WatchedConnection[] caches = Array.FindAll(all, one => one == Array.Find(all, other => other.Server == one.Server));
        Array.ForEach(caches, Swap);

        // Screening tries only the caches that it can restore, and those need no new host.
        var reader = new RequestTrial(Reference.Once)
        {
            UsesReplica = run.Plan.Trial is not null,
            Partner = trial.PartnerReads ? trial.Partner : null,
            PartnerReads = trial.PartnerReads,
        };
        if (reader.UsesReplica)
        {
            run.FrozenGaps ??= [.. run.Rows.Gaps, .. run.Calls.Gaps];
            copies.Hosts.AddReplica();
        }

        RequestOutcome cold = copies.Complete(reader, CallOwners.Other), warm = copies.Complete(reader, CallOwners.Other);
        Array.ForEach(caches, Swap);
        bool hasSameData = run.Rows.Databases == _databases && !warm.HasUnknownRows && Caller.Unsimulated(() => Keeps(warm, next, cold));
        bool hasAnswer = Statuses.IsSuccess(warm.Status) || warm.Status is Statuses.NotFound or Statuses.Forbidden;

        // A replica that has made the change may have filled its cache with it.
        bool isFresh = trial.UsesReplica || LoadsOf(cold).Length > LoadsOf(next).Length
            || Caller.Unsimulated(() => LoadsOf(cold).Any(load => TableNames.ReadsTable(load) && !next.HasCall(load.Name)));
        bool isValid = !copies.Hosts.HasFailed && hasSameData && hasAnswer && isFresh;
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
