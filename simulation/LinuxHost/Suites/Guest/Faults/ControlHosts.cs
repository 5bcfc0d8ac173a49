using System.Text;
using SimGraph.Hosting.Guest.Calls;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Model.Channel;
using SimGraph.Hosting.Suites.Guest.Rows;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Planning;
using SimGraph.Rules.Rows;
using SimGraph.Rules.Trials;

namespace SimGraph.Hosting.Suites.Guest.Faults;

/// <summary>Executes the controls that need a new host or empty caches. It blocks the calling thread.</summary>
internal sealed class ControlHosts(ObservedProcess process, HeldRequest held, RequestCopies copies)
{
    // A random choice between two rows rarely repeats on so many hosts.
    private const int HostsWithoutPartner = 5;

    private readonly int _databases = process.Rows.Databases;

    /// <summary>Whether each new host has started, and has used the databases of the first.</summary>
    private bool AreValid => !copies.Hosts.HasFailed && process.Rows.Databases == _databases;

    /// <summary>Returns the outcome of the request on a new host; null if the start of that host has changed the rows.</summary>
    public RequestOutcome? SendToNewHost(RequestTrial trial, RequestOutcome before)
    {
        Start();
        bool hasSameRows = AreValid && BackgroundWork.HaveSameChanges(before, before with { Rows = process.Rows.Changes() });
        RequestOutcome? fresh = hasSameRows ? Send(trial) : null;
        return AreValid ? fresh : null;
    }

    /// <summary>Adds the references of a further read: what the application answers from the same rows, with empty caches.</summary>
    public TrialResult AddReferences(TrialResult result, RequestOutcome next)
    {
        RequestTrial trial = result.Trial;
        if (ReadFresh(trial, next) is not var (cold, fresh))
        {
            return result;
        }

        result = result.With(ControlKind.NewHost, cold).With(ControlKind.NewCaches, fresh);
        if (trial.FurtherRequest == FurtherRequest.PartnerReads)
        {
            for (int host = 0; host < HostsWithoutPartner && next.Answer != fresh.Answer && process.Rows.Restore(); host++)
            {
                result = result.With(ControlKind.WithoutCause, SendToNext());
            }

            return result;
        }

        // One more host reveals what each load generates, such as a random tag.
        bool isInMemory = next.Calls.All(static call => call.Protocol.Role != ServerRole.Cache);
        if (!held.IsScreening && isInMemory && next.Answer != fresh.Answer)
        {
            result = result.With(ControlKind.NewHost, SendToNext());
        }

        // The old host is asked again. If its answer has changed too, the command itself has caused the difference.
        return result.With(ControlKind.OldCaches, held.Plan.IsQuery ? null : copies.Complete(trial, CallOwners.Request));
    }

    // The second answer comes from the new cache, and so has the same form as that of the old one.
    private (RequestOutcome Cold, RequestOutcome Warm)? ReadFresh(RequestTrial trial, RequestOutcome next)
    {
        WatchedConnection[] caches = SwapCaches();

        // Screening tries only the caches that it can restore, and those need no new host.
        if (!held.IsScreening)
        {
            Start();
        }

        RequestTrial reader = trial.FurtherRequest == FurtherRequest.PartnerReads ? trial : new RequestTrial(Reference.Once);
        RequestOutcome cold = Send(reader), warm = Send(reader);
        SwapCaches(caches);
        bool hasSameData = !warm.HasUnknownRows && Caller.Unsimulated(() => Keeps(warm, next, cold));
        bool hasAnswer = Statuses.IsSuccess(warm.Status) || warm.Status is Statuses.NotFound or Statuses.Forbidden;

        // A replica that has made the change may have filled its cache with it.
        ObservedCall[] loads = KeptLoads.QueriesOf(cold);
        bool isFresh = trial.UsesReplica || loads.Length > KeptLoads.QueriesOf(next).Length
            || Caller.Unsimulated(() => loads.Any(load => TableNames.ReadsTable(load) && !next.HasCall(load.Name)));
        bool isValid = AreValid && hasSameData && hasAnswer && isFresh;
        held.Gaps.OfHosts = isValid ? held.Gaps.OfHosts : RequestGaps.CacheNotChecked;
        return isValid ? (cold, warm) : null;
    }

    private static bool Keeps(RequestOutcome after, RequestOutcome before, RequestOutcome load)
    {
        return Read(after).SequenceEqual(Read(before));

        // The tables that a command writes itself are left out.
        IEnumerable<string> Read(RequestOutcome outcome) => outcome.Rows
            .Where(row => KeptLoads.QueriesOf(load).Any(row.IsReadBy))
            .Where(row => !KeptLoads.QueriesOf(before).Any(call => TableNames.IsWritten(row.Table, call))).Select(RecordCodec.Encode);
    }

    /// <summary>Starts a second host, unless there is one.</summary>
    private void Start()
    {
        // The host may replace the database, and the gaps that follow from that are not those of the request.
        held.Gaps.Freeze();
        copies.Hosts.AddReplica();
    }

    /// <summary>Sends the trial's second request to the second host, or to the only one.</summary>
    private RequestOutcome Send(RequestTrial trial) => copies.Complete(trial with { UsesReplica = true }, CallOwners.Other);

    /// <summary>Sends the test's request to yet another host.</summary>
    private RequestOutcome SendToNext()
    {
        copies.Hosts.RemoveReplica();
        Start();
        return Send(new RequestTrial(Reference.Once));
    }

    /// <summary>Exchanges the keys of each cache server for an empty set. A second call with the result puts them back.</summary>
    private WatchedConnection[] SwapCaches(WatchedConnection[]? caches = null)
    {
        WatchedConnection[] all = [.. process.Calls.Connections.Where(static one => one.Protocol?.SwapCommand is not null)];
        caches ??= Array.FindAll(all, one => one == Array.Find(all, other => other.Server == one.Server));
        Array.ForEach(caches, Swap);
        return caches;
    }

    private void Swap(WatchedConnection cache)
    {
        var link = new LoopbackLink(process.Hosted, cache.Server.Machine, cache.Server.Port);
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
