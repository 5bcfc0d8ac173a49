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

    /// <summary>The trials that need runs of their own, because a cache in the memory of the host stays filled.</summary>
    public List<RequestTrial> Lasting { get; } = [];

    private RequestOutcome Warm => _sequence.Outcomes()[^1];

    // A command that replays a stored answer, or keeps its data in Redis, would rightly answer differently without its caches.
    private bool RepeatsAsCommand => !run.Plan.HasIdempotencyKey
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
        else if (!run.Plan.IsQuery && RepeatsAsCommand)
        {
            AddWriters(Array.FindAll(loads, load => !_sequence.First.HasCall(load.Name)));
        }
    }

    private static bool Changes(RequestOutcome outcome, ObservedCall load) => outcome.Rows.Any(row => TableNames.IsRead(row.Table, load));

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
                List<RequestTrial> list = _sequence.First.HasCall(load.Name) ? Restorable : Lasting;
                list.AddRange(Caller.Unsimulated(() => TrialList.OfCache(cold, load, write, index)));
            }
        }

        return found > 0;
    }

    private void AddReaders(ObservedCall[] loads)
    {
        if (copies.Original is { } request && run.Plan.Partners.All(static one => one.Role != PartnerRole.FreshCopy))
        {
            string[] ignored =
            [
                .. Caller.Unsimulated(() => RequestValues.Of(request)).Select(static value => value.Place).Take(VariedValues)
                    .Where(place => !trials.IsDamaged && SharesEntry(trials.TryFreshCopy([place]))),
            ];
            run.FreshCopy = ignored is [] ? null : RequestMessage.FreshCopyOf(run.Plan.Route, ignored);
        }

        Lasting.AddRange(
            PartnersWith(PartnerRole.OtherUser).Where(index => SharesEntry(trials.TryReference(Reference.Sequence, index).Second))
                .Concat(PartnersWith(PartnerRole.FreshCopy))
                .Select(static index =>
                    new RequestTrial(new UndisturbedTrial()) { Partner = index, ChecksCache = true, PartnerReads = true }));

        bool SharesEntry(RequestOutcome? other) => other?.Status == Warm.Status && !loads.All(load => other.HasCall(load.Name))
            && Caller.Unsimulated(() => new AnswerReader([Warm]).Compare(Warm.Answer, other.Answer)) is [];
    }
}
