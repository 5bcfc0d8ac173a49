using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Requests.Calls;
using SimGraph.Hosting.Requests.Coverage;
using SimGraph.Hosting.Requests.Effects;
using SimGraph.Hosting.Requests.Outcomes;
using SimGraph.Hosting.Requests.Planning;
using SimGraph.Hosting.Requests.Trials;

namespace SimGraph.Hosting.Guest.Tests.Requests;

// A cache shows itself as a query that the first execution of a request makes, and a later one omits. Such an entry can be wrong in two
// ways: a writer changes its rows, or it answers another reader whose query would differ.

/// <summary>Finds the partners for the loads that a request keeps in a cache. It blocks the calling thread.</summary>
/// <param name="run">A screening run with its references.</param>
/// <param name="trials">Executes the partners.</param>
/// <param name="copies">The request.</param>
/// <param name="cold">Its first execution.</param>
internal sealed class CachedLoads(RequestRun run, RestoredTrials trials, RequestCopies copies, RequestOutcome cold)
{
    private const int VariedValues = 8;

    private readonly TrialResult _sequence = run.References.FindLast(static one => one.Trial is { Partner: null, Kind: Reference })!;

    /// <summary>The trials of entries in Redis, which are restored with the rows.</summary>
    public List<RequestTrial> Restorable { get; } = [];

    /// <summary>The trials that need runs of their own, because their cache cannot be restored or they start hosts.</summary>
    public List<RequestTrial> NeedOwnRuns { get; } = [];

    private RequestOutcome Warm => _sequence.Outcomes()[^1];

    // Two kinds of commands rightly answer differently without their caches: one that keeps its data in Redis, and one that replays a
    // stored answer. The latter changes no rows in its later executions, although those of the first have been restored.
    private bool CanRepeatWithoutCaches => !run.Plan.HasIdempotencyKey
        && _sequence.Second?.Status == cold.Status && _sequence.First.Rows.Count == cold.Rows.Count
        && cold.Calls.All(static call => call.Protocol.Role != ServerRole.Cache);

    public void FindTrials()
    {
        ObservedCall[] loads = Caller.Unsimulated(() => Array.FindAll(CacheCheck.LoadsOf(cold), IsCached));
        if (run.Plan.State is not null || loads is [])
        {
            return;
        }

        if (run.Plan.IsQuery && cold.Rows is [])
        {
            AddReaders(loads);
            run.HostGap = AddWriters(loads) ? null : RequestGaps.CacheNotChecked;
        }
        else if (!run.Plan.IsQuery && CanRepeatWithoutCaches)
        {
            AddWriters(Array.FindAll(loads, load => !_sequence.First.HasCall(load.Name)));
        }
    }

    private static bool Changes(RequestOutcome outcome, ObservedCall load) => outcome.Rows.Any(row => row.IsReadBy(load));

    private bool IsCached(ObservedCall load) => TableNames.ReadBy(load).Any() && !Warm.HasCall(load.Name) && !Changes(cold, load);

    private IEnumerable<int> PartnersWith(PartnerRole role) =>
        Enumerable.Range(0, run.Plan.Partners.Count).Where(index => run.Plan.RoleOf(index) == role).TakeWhile(_ => !trials.IsDamaged);

    /// <summary>Returns whether any partner changes the rows of a load.</summary>
    private bool AddWriters(ObservedCall[] loads)
    {
        int found = 0;
        foreach (int index in loads is [] ? [] : PartnersWith(PartnerRole.Writer))
        {
            RequestOutcome write = trials.TryReference(Reference.PartnerFirst, index).First;
            ObservedCall? load = Caller.Unsimulated(() => Array.Find(loads, one => Changes(write, one)));
            if (load is not null && CheckLimits.CachePartners.Allows(++found, run.Gaps.Add))
            {
                List<RequestTrial> list = _sequence.First.HasCall(load.Name) ? Restorable : NeedOwnRuns;
                list.AddRange(Caller.Unsimulated(() => TrialList.OfCache(cold, load, write, index)));
            }
        }

        return found > 0;
    }

    private void AddReaders(ObservedCall[] loads)
    {
        if (copies.Original is { } request && run.Plan.Partners.All(static one => one.Role != PartnerRole.FreshCopy))
        {
            string[] missingFromKey =
            [
                .. Caller.Unsimulated(() => RequestValues.Of(request)).Select(static value => value.Place).Take(VariedValues)
                    .Where(place => !trials.IsDamaged && GetsSameEntry(trials.TryFreshCopy([place]))),
            ];
            run.FreshCopy = missingFromKey is [] ? null : RequestMessage.FreshCopyOf(run.Plan.Route, missingFromKey);
        }

        IEnumerable<int> users = PartnersWith(PartnerRole.OtherUser)
            .Where(index => OmitsLoad(trials.Try(new(Reference.Sequence) { Partner = index, PartnerReads = true }).Second));
        var trial = new RequestTrial(new UndisturbedTrial()) { ChecksCache = true, PartnerReads = true };
        NeedOwnRuns.AddRange(users.Concat(PartnersWith(PartnerRole.FreshCopy)).Select(index => trial with { Partner = index }));

        bool OmitsLoad(RequestOutcome? other) => other?.Status == Warm.Status && !loads.All(load => other.HasCall(load.Name));

        bool GetsSameEntry(RequestOutcome copy) =>
            OmitsLoad(copy) && Caller.Unsimulated(() => new AnswerReader([Warm]).Compare(Warm.Answer, copy.Answer)) is [];
    }
}
