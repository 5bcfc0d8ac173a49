using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Requests.Calls;
using SimGraph.Hosting.Requests.Comparison;
using SimGraph.Hosting.Requests.Coverage;
using SimGraph.Hosting.Requests.Effects;
using SimGraph.Hosting.Requests.Outcomes;
using SimGraph.Hosting.Requests.Planning;
using SimGraph.Hosting.Requests.Trials;

namespace SimGraph.Hosting.Testing.Guest.Faults;

// Each candidate runs in sequence with the request. The two become a pair if that shows a place in which they meet:
//
//   rows          both change them, or one reads what the other changes
//   a key         the partner uses the row that the request creates
//   a kept load   the partner changes its rows, or is answered from it
/// <summary>Finds the second requests that can disturb a request, and adds their references. It blocks the calling thread.</summary>
/// <param name="run">A screening run that has the references of the request alone.</param>
/// <param name="trials">Executes the candidates.</param>
/// <param name="copies">The request.</param>
/// <param name="usual">Its first execution.</param>
internal sealed class PartnerSearch(RequestRun run, RestoredTrials trials, RequestCopies copies, RequestOutcome usual)
{
    private const int VariedValues = 8;

    private readonly TrialResult _sequence = run.References[^1];
    private readonly Dictionary<int, TrialResult> _partnerFirst = [];

    private Expectation Expected =>
        field ??= Caller.Unsimulated(() => new Expectation(run.Plan with { References = [.. run.References] }, null));

    private ObservedCall[] Loads => field ??=
        run.Plan is { State: null, OmitsTrials: false } ? Caller.Unsimulated(() => KeptLoads.Of(run.Plan, usual, _sequence)) : [];

    private bool IsCachedQuery => run.Plan.IsQuery && Loads is not [];

    public List<ActorPair> FindPairs()
    {
        AddFreshCopy();
        List<ActorPair> pairs = [.. AmongCandidates(PairByRows)];
        AddBacklogControls([null, .. pairs.Select(static pair => pair.Partner)]);
        pairs.AddRange(AmongCandidates(PairByKey));
        pairs.AddRange(AmongCandidates(PairAsReader));

        // The readers come first, because a cache in memory keeps a writer's data after the rows have been restored.
        ActorPair[] writers =
            [.. AmongCandidates(PairAsWriter).Where((_, index) => CheckLimits.CachePartners.Allows(index + 1, run.Gaps.Add))];
        run.HostGap = IsCachedQuery && writers is [] ? RequestGaps.CacheNotChecked : run.HostGap;
        return [.. pairs, .. writers];
    }

    private IEnumerable<ActorPair> AmongCandidates(Func<int, ActorPair?> pairWith) =>
        Enumerable.Range(0, run.Plan.Partners.Count).TakeWhile(_ => !trials.IsDamaged).Select(pairWith).OfType<ActorPair>();

    private TrialResult TryPartnerFirst(int index) =>
        _partnerFirst.GetValueOrDefault(index) ?? (_partnerFirst[index] = trials.TryReference(Reference.PartnerFirst, index));

    private void AddFreshCopy()
    {
        bool isFirstScreening = run.Plan.State is null && run.Plan.Partners.All(static one => one.Role != PartnerRole.FreshCopy);
        if (isFirstScreening && !trials.IsDamaged && copies.Original is { } request)
        {
            string[] places = IsCachedQuery ? FindValuesOutsideCacheKey(request) : FindKeysOfNewRow(request);
            run.FreshCopy = places is [] ? null : RequestMessage.FreshCopyOf(run.Plan.Route, places);
        }
    }

    private string[] FindKeysOfNewRow(RequestMessage request)
    {
        Expectation expected = Expected;
        return Caller.Unsimulated(() => FreshKeys.Guess(request, expected)).TakeWhile(_ => !trials.IsDamaged)
            .FirstOrDefault(keys => InsertsAgain(trials.TryFreshCopy(keys)), []);

        bool InsertsAgain(RequestOutcome both) =>
            both.Status == usual.Status && Caller.Unsimulated(() => FreshKeys.InsertsAgain(expected.Reader.Read(both), expected));
    }

    private string[] FindValuesOutsideCacheKey(RequestMessage request)
    {
        RequestOutcome warm = _sequence.Outcomes()[^1];
        return
        [
            .. Caller.Unsimulated(() => RequestValues.Of(request)).Select(static value => value.Place).Take(VariedValues)
                .Where(place => !trials.IsDamaged && GetsSameEntry(trials.TryFreshCopy([place]))),
        ];

        bool GetsSameEntry(RequestOutcome copy) =>
            OmitsLoad(copy) && Caller.Unsimulated(() => new AnswerReader([warm]).Compare(warm.Answer, copy.Answer)) is [];
    }

    private bool OmitsLoad(RequestOutcome? other) =>
        other?.Status == _sequence.Outcomes()[^1].Status && !Loads.All(load => other.HasCall(load.Name));

    private ActorPair? PairByRows(int index)
    {
        // Two users may meet in the memory of the host, even if they only read.
        PartnerRole? role = run.Plan.RoleOf(index);
        bool isOtherUser = role == PartnerRole.OtherUser;
        if (role == PartnerRole.Successor || (usual.Rows is [] && !isOtherUser))
        {
            return null;
        }

        TrialResult before = TryPartnerFirst(index);
        bool isCopy = run.Plan.Partners[index].Route == run.Plan.Route && ActsAsRequest(before.First);
        bool matters = (isOtherUser || before.First.Rows is not []) && !isCopy;
        if (!matters || trials.IsDamaged || before is { Second: null } or { First.LacksGuard: true })
        {
            return null;
        }

        TrialResult after = trials.TryReference(Reference.Sequence, index);
        bool sharesWorker = role == PartnerRole.FreshCopy && Caller.Unsimulated(() => LaterWork.WritesOf(usual)) is not [];
        if (after.Second is null || !(isOtherUser || sharesWorker || Caller.Unsimulated(() => Interference.Exists(after, before))))
        {
            return null;
        }

        run.References.AddRange(after, before);
        trials.AddReferences([Reference.Sequence, Reference.PartnerFirst], index);
        return new ActorPair(index) { PartnerFirst = role == PartnerRole.FreshCopy ? null : (before.First, before.Second) };
    }

    // Another token may stand for the same user.
    private bool ActsAsRequest(RequestOutcome partner)
    {
        Expectation expected = Expected;
        return Caller.Unsimulated(() => expected.Reader.Read(partner).Is(expected.Once) && expected.Answers.NewsIn(partner.Answer) is []);
    }

    private void AddBacklogControls(int?[] partners)
    {
        if (run.Plan.State is not null || Caller.Unsimulated(() => WorkerTrials.BacklogOf(run.References[0].First)) is not { } backlog)
        {
            return;
        }

        foreach (int? partner in partners.TakeWhile(_ => !trials.IsDamaged))
        {
            TrialResult control = trials.Try(backlog with { Partner = partner });
            if (control is { IsInjected: true, First.IsFatal: false } && control.First.Status == usual.Status)
            {
                run.References.Add(control);
            }
        }
    }

    // A later request of the test may be accepted even before this one has created their row.
    private ActorPair? PairByKey(int index)
    {
        if (run.Plan.State is not null || run.Plan.RoleOf(index) != PartnerRole.Successor)
        {
            return null;
        }

        bool createsRow = Caller.Unsimulated(() =>
            RequestValues.At(copies.Original!, run.Plan.Partners[index].Keys[0]) is { } key
                && FreshKeys.ColumnsWith(key, usual).Any(static one => !one.IsKey));
        if (!createsRow || TryPartnerFirst(index).Second?.Status != usual.Status)
        {
            return null;
        }

        trials.AddReferences([Reference.Sequence, Reference.Sequence], index);
        return new ActorPair(index) { IsSwapped = true, Overlaps = false };
    }

    private ActorPair? PairAsReader(int index)
    {
        var pair = new ActorPair(index) { FurtherRequest = FurtherRequest.PartnerReads, Overlaps = false, NeedsOwnRuns = true };
        bool sharesEntry = IsCachedQuery && run.Plan.RoleOf(index) switch
        {
            PartnerRole.FreshCopy => true,
            PartnerRole.OtherUser => OmitsLoad(trials.Try(pair.AsActorsOf(new(Reference.Sequence))).Second),
            _ => false,
        };
        return sharesEntry ? pair : null;
    }

    private ActorPair? PairAsWriter(int index)
    {
        if (Loads is [] || run.Plan.RoleOf(index) != PartnerRole.Writer)
        {
            return null;
        }

        RequestOutcome write = TryPartnerFirst(index).First;
        ObservedCall? load = Caller.Unsimulated(() => Array.Find(Loads, one => KeptLoads.IsChangedBy(one, write)));
        return load is null ? null : new ActorPair(index)
        {
            FurtherRequest = FurtherRequest.RequestReads,
            PartnerFirst = (write, usual),
            KeptLoad = load,

            // An entry in Redis is restored with the rows, so the next execution loads it again.
            NeedsOwnRuns = !_sequence.First.HasCall(load.Name),
        };
    }
}
