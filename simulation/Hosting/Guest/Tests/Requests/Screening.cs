using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Requests.Calls;
using SimGraph.Hosting.Requests.Coverage;
using SimGraph.Hosting.Requests.Outcomes;
using SimGraph.Hosting.Requests.Rows;
using SimGraph.Hosting.Requests.Trials;
using SimGraph.Hosting.Requests.Trials.Caches;

namespace SimGraph.Hosting.Guest.Tests.Requests;

/// <summary>Executes the references and all trials of a request in one run, and restores the rows after each.</summary>
internal sealed class Screening(RequestRun run, CopyTrials trials, RequestCopies copies)
{
    private const int FurtherSequences = 2;

    // An ended host keeps its memory and its idle connections.
    private const int HostsMax = 16;

    // A timestamp with whole seconds must differ between two references.
    private static readonly TimeSpan ReferencePause = TimeSpan.FromSeconds(1);

    private readonly FurtherRequests _further = new(run, copies);
    private bool _isDamaged;

    private bool Repeats => run.References.TrueForAll(usual =>
        usual.Trial.Partner is not null || usual.First.Status == run.References[0].First.Status);

    public void Execute()
    {
        AddReferences([Reference.Once, Reference.Sequence], partner: null);

        // A request that creates a table may fail if the table exists.
        if (run.References is [var first, var second] && first.First.Status != second.First.Status && run.Rows.DropCreatedTables())
        {
            run.References[1] = Try(second.Trial);
        }

        run.Statics.Watch();
        AddReferences([Reference.Sequence], partner: null);

        // Npgsql sends BEGIN with the first statement, so only a later execution shows this.
        if (ContinuesTransaction(run.References[^1].First))
        {
            run.Obstacle = RequestGaps.TransactionOfTest;
            return;
        }

        if (run.SharedContexts.Exist)
        {
            run.Obstacle = RequestGaps.SharedContext;
            return;
        }

        RequestOutcome reference = run.References[0].First;
        RevealRandomChoices(reference);
        int[] partners = [.. Enumerable.Range(0, run.Plan.Partners.Count).Where(index => !_isDamaged && AddPartner(index, reference))];
        RequestOutcome lasting = WithoutSetUp(reference);
        var selection = new TrialSelection(lasting) { Plan = run.Plan, Partners = partners };
        Plan(() => TrialList.WithOneHost(selection));
        if (Caller.Unsimulated(() => TrialList.WithNewHosts(selection)) is not [])
        {
            run.Remaining.Add(RequestTrial.IdleRestart);
        }

        if (!run.Plan.OmitsTrials)
        {
            ListCacheTrials(lasting);
            TryRemaining(selection);
        }
    }

    private void Plan(Func<IEnumerable<RequestTrial>> list) =>
        run.Remaining.AddRange(Caller.Unsimulated(() => list().Where(trial => !run.Plan.Skipped.Contains(trial)).ToArray()));

    private void TryRemaining(TrialSelection selection)
    {
        while (!_isDamaged && run.Remaining is [var next, ..])
        {
            if (next == RequestTrial.IdleRestart)
            {
                run.Remaining.Clear();
                PlanHostTrials(selection);
                continue;
            }

            TrialResult result = trials.Execute(next);
            TrialResult? standstill = _further.FindStandstill(result);
            CleanUp(result);
            _isDamaged |= standstill is { IsInjected: true } || copies.HasHostStopped;

            // The token of the request may have expired, or an earlier trial may have left a lock in a cache.
            if (IsRefusedWithoutFault(result))
            {
                return;
            }

            run.Trials.AddRange(standstill is null ? [result] : [result, standstill]);
            run.Remaining.RemoveAt(0);
        }
    }

    private bool IsRefusedWithoutFault(TrialResult result) =>
        (!result.IsInjected || result.Trial.Call is []) && run.Trials.Count > 0 && !copies.Hosts.HasFailed
        && Repeats && !Statuses.IsSuccess(result.First.Status);

    private void PlanHostTrials(TrialSelection selection)
    {
        List<RequestTrial> list =
            Caller.Unsimulated(() => TrialList.WithNewHosts(selection with { Earlier = [.. run.Plan.Earlier, .. run.Trials] }));
        if (list.TrueForAll(run.Plan.Skipped.Contains))
        {
            return;
        }

        if ((run.Plan.DefersHosts && run.Trials is not []) || IsRefusedWithoutFault(Try(new RequestTrial(Reference.Once))))
        {
            _isDamaged = true;
            run.Remaining.Add(RequestTrial.IdleRestart);
            return;
        }

        var check = new NewHostCheck(run, copies.Hosts, Try);
        if (check.Execute() is { } restart)
        {
            if (!run.Plan.Skipped.Contains(restart.Trial))
            {
                run.Trials.Add(restart);
            }

            list.RemoveAll(trial => trial.Kind.QueuesSecondCopy && !check.AllowsBacklog(trial));
            Plan(() => list);
        }
    }

    // A cache cannot be restored, so each of these trials gets a run of its own, like any trial whose fault was not injected.
    private void ListCacheTrials(RequestOutcome cold)
    {
        IReadOnlyList<ObservedCall> warm = run.References[^1].First.Calls;
        ObservedCall[] cached = Caller.Unsimulated(() =>
            Array.FindAll(CacheTrial.LoadsOf(cold), call => TableNames.ReadBy(call).Any() && !warm.Any(again => again.Name == call.Name)));
        bool isCachedQuery = run.Plan.IsQuery && cached is not [] && cold.Rows is [];
        if (!isCachedQuery || run.Plan.Skipped.Any(static trial => trial.Kind is CachedReadTrial))
        {
            return;
        }

        for (int index = 0, found = 0; index < run.Plan.Partners.Count && !_isDamaged; index++)
        {
            RequestOutcome write = TryReference(Reference.PartnerFirst, index).First;
            if (Caller.Unsimulated(() => Array.Find(cached, call => write.Rows.Any(row => TableNames.IsRead(row.Table, call)))) is { } load)
            {
                if (!CheckLimits.CachePartners.Allows(++found, gap => run.HostGap = gap))
                {
                    return;
                }

                run.Trials.AddRange(Caller.Unsimulated(() => TrialList.OfCache(new CachedLoad(cold, load, write), index))
                    .Select(trial => new TrialResult(trial, cold)));
            }
        }

        run.HostGap = run.Trials is [] ? RequestGaps.CacheNotChecked : null;
    }

    private static bool ContinuesTransaction(RequestOutcome outcome) =>
        outcome.Calls.FirstOrDefault(static call => call is { Owner: CallOwners.Request, Protocol.HasRows: true })
            is { IsInTransaction: true };

    private static bool Intersect(IReadOnlyList<RowChange> first, IReadOnlyList<RowChange> second) =>
        first.Any(one => second.Any(other => other.Table == one.Table && other.Key == one.Key));

    /// <summary>Whether a request has another status or changes other rows when it follows the first of a sequence.</summary>
    private static bool IsInfluenced(RequestOutcome alone, TrialResult sequence) =>
        sequence.Second is { } both && (both.Status != alone.Status || both.Rows.Count != sequence.First.Rows.Count + alone.Rows.Count);

    // A document store creates its tables at their first use. Each fault of those calls would need a run of its own.
    private RequestOutcome WithoutSetUp(RequestOutcome first)
    {
        IReadOnlyList<ObservedCall> later = (run.References.ElementAtOrDefault(1)?.First ?? first).Calls;
        bool IsSetUp(ObservedCall call) => !later.Any(again => again.Name == call.Name) && TableNames.ConcernsSchema(call);
        return first with { Calls = Caller.Unsimulated(() => first.Calls.Where(call => !IsSetUp(call)).ToArray()) };
    }

    /// <summary>Adds the references of a partner, if both requests change the same row, or one influences the other.</summary>
    private bool AddPartner(int index, RequestOutcome alone)
    {
        if (alone.Rows is [] || TryReference(Reference.PartnerFirst, index) is not { First.Rows: [_, ..], Second: not null } before
            || _isDamaged || before.First.LacksGuard)
        {
            return false;
        }

        TrialResult after = TryReference(Reference.Sequence, index);
        bool interferes = Intersect(alone.Rows, before.First.Rows) || IsInfluenced(alone, before) || IsInfluenced(before.First, after);
        if (after.Second is null || !interferes)
        {
            return false;
        }

        run.References.AddRange(after, before);
        AddReferences([Reference.Sequence, Reference.PartnerFirst], index);
        return true;
    }

    // A choice between two rows repeats too often by chance. A sequence that meets a rate limit is no reference.
    private void RevealRandomChoices(RequestOutcome alone)
    {
        for (int round = 0; round < FurtherSequences && alone.Rows is not [] && !_isDamaged; round++)
        {
            TrialResult further = TryReference(Reference.Sequence, partner: null);
            if (further.First.Status == alone.Status && further.Second?.Status == run.References[^1].Second?.Status)
            {
                run.References.Add(further);
            }
        }
    }

    private void AddReferences(TrialKind[] kinds, int? partner)
    {
        foreach (TrialKind kind in kinds.TakeWhile(_ => !_isDamaged))
        {
            run.References.Add(TryReference(kind, partner));
        }
    }

    private TrialResult TryReference(TrialKind kind, int? partner)
    {
        run.Sleep(ReferencePause);
        return Try(new RequestTrial(kind) { Partner = partner });
    }

    private TrialResult Try(RequestTrial trial)
    {
        TrialResult result = trials.Execute(trial);
        CleanUp(result);
        return result;
    }

    /// <summary>Restores the rows, unless the trial has damaged the process.</summary>
    private void CleanUp(TrialResult result)
    {
        bool staysBroken = Repeats
            && result is { IsInjected: true, First.Rows: [], Second: { } again } && !Statuses.IsSuccess(again.Status);

        // A lock of a crashed host may remain in a cache.
        staysBroken |= result.Trial.Kind.ReplacesHost && result.Second is { } retry && !Statuses.IsSuccess(retry.Status);
        bool isWorn = copies.Hosts.HasFailed || copies.Hosts.Starts >= HostsMax;
        _isDamaged = result.First.IsFatal || result.Second is { IsFatal: true } || staysBroken || isWorn || !run.Rows.Restore();
        if (!_isDamaged && run.Calls.IsBusy)
        {
            copies.Background.AwaitQuiet();
        }
    }
}
