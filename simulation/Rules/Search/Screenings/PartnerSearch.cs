using SimGraph.Rules.Calls;
using SimGraph.Rules.Comparison;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Effects;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Planning;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Search.Screenings;

// Each candidate runs in sequence with the request. The two become a pair if that shows a place in which they meet:
//
//   rows          both change them, or one reads what the other changes
//   a key         the partner uses the row that the request creates
//   a kept load   the partner changes its rows, or is answered from it
/// <summary>Finds the second requests that can disturb a request, and adds their references.</summary>
/// <param name="application">The request.</param>
/// <param name="trials">Executes the candidates. It has the references of the request alone.</param>
/// <param name="usual">Its first execution.</param>
/// <param name="checksCaches">Whether pairs that meet in a kept load are needed. They have no references.</param>
internal sealed class PartnerSearch(IApplication application, RestoredTrials trials, RequestOutcome usual, bool checksCaches)
{
    private const int VariedValues = 8;

    private readonly TrialResult _sequence = trials.References[^1];
    private readonly Dictionary<int, TrialResult> _partnerFirst = [];

    private Expectation Expected => field ??= new Expectation(trials.Plan, partner: null);

    private ObservedCall[] Loads => field ??= checksCaches && trials.Plan.State is null ? KeptLoads.Of(trials.Plan, usual, _sequence) : [];

    private bool IsCachedQuery => trials.Plan.IsQuery && Loads is not [];

    public List<ActorPair> FindPairsByRows() => [.. AmongCandidates(PairByRows)];

    public List<ActorPair> FindPairs()
    {
        AddFreshCopy();
        List<ActorPair> pairs = FindPairsByRows();
        AddBacklogControls([null, .. pairs.Select(static pair => pair.Partner)]);
        pairs.AddRange(AmongCandidates(PairByKey));
        pairs.AddRange(AmongCandidates(PairAsReader));

        // The readers come first, because a cache in memory keeps a writer's data after the rows have been restored.
        ActorPair[] writers =
            [.. AmongCandidates(PairAsWriter).Where((_, index) => CheckLimits.CachePartners.Allows(index + 1, application.Gaps.Add))];
        application.Gaps.OfHosts = IsCachedQuery && writers is [] ? RequestGaps.CacheNotChecked : application.Gaps.OfHosts;
        return [.. pairs, .. writers];
    }

    private IEnumerable<ActorPair> AmongCandidates(Func<int, ActorPair?> pairWith) =>
        Enumerable.Range(0, trials.Plan.Partners.Count).TakeWhile(_ => !trials.IsDamaged).Select(pairWith).OfType<ActorPair>();

    private TrialResult TryPartnerFirst(int index) =>
        _partnerFirst.GetValueOrDefault(index) ?? (_partnerFirst[index] = trials.TryReference(Reference.PartnerFirst, index));

    private void AddFreshCopy()
    {
        bool isFirstScreening = trials.Plan.State is null && trials.Plan.Partners.All(static one => one.Role != PartnerRole.FreshCopy);
        if (isFirstScreening && !trials.IsDamaged && application.Request is { } request)
        {
            string[] places = IsCachedQuery ? FindValuesOutsideCacheKey(request) : FindKeysOfNewRow(request);
            if (places is not [])
            {
                trials.AddFreshCopy(places);
            }
        }
    }

    private string[] FindKeysOfNewRow(RequestMessage request)
    {
        return FreshKeys.Guess(request, Expected).TakeWhile(_ => !trials.IsDamaged)
            .FirstOrDefault(keys => InsertsAgain(trials.TryFreshCopy(keys)), []);

        bool InsertsAgain(RequestOutcome both) =>
            both.Status == usual.Status && FreshKeys.InsertsAgain(Expected.Reader.Read(both), Expected);
    }

    private string[] FindValuesOutsideCacheKey(RequestMessage request)
    {
        RequestOutcome warm = _sequence.Outcomes()[^1];
        return
        [
            .. RequestValues.Of(request).Select(static value => value.Place).Take(VariedValues)
                .Where(place => !trials.IsDamaged && GetsSameEntry(trials.TryFreshCopy([place]))),
        ];

        bool GetsSameEntry(RequestOutcome copy) =>
            OmitsLoad(copy) && new AnswerReader([warm]).Compare(warm.Answer, copy.Answer) is [];
    }

    private bool OmitsLoad(RequestOutcome? other) =>
        other?.Status == _sequence.Outcomes()[^1].Status && !Loads.All(load => other.HasCall(load.Name));

    private ActorPair? PairByRows(int index)
    {
        // Two users may meet in the memory of the host, even if they only read.
        PartnerRole? role = trials.Plan.RoleOf(index);
        bool isOtherUser = role == PartnerRole.OtherUser;
        if (role == PartnerRole.Successor || (usual.Rows is [] && !isOtherUser))
        {
            return null;
        }

        TrialResult before = TryPartnerFirst(index);
        bool isCopy = trials.Plan.Partners[index].Route == trials.Plan.Route && ActsAsRequest(before.First);
        bool matters = (isOtherUser || before.First.Rows is not []) && !isCopy;
        if (!matters || trials.IsDamaged || before is { Second: null } or { First.LacksGuard: true })
        {
            return null;
        }

        TrialResult after = trials.TryReference(Reference.Sequence, index);
        bool sharesWorker = role == PartnerRole.FreshCopy && LaterWork.WritesOf(usual) is not [];
        if (after.Second is null || !(isOtherUser || sharesWorker || Interference.Exists(after, before)))
        {
            return null;
        }

        trials.Keep(after, before);
        trials.AddReferences([Reference.Sequence, Reference.PartnerFirst], index);
        return new ActorPair(index) { PartnerFirst = role == PartnerRole.FreshCopy ? null : (before.First, before.Second) };
    }

    // Another token may stand for the same user.
    private bool ActsAsRequest(RequestOutcome partner) =>
        Expected.Reader.Read(partner).Is(Expected.Once) && Expected.Answers.NewsIn(partner.Answer) is [];

    private void AddBacklogControls(int?[] partners)
    {
        if (trials.Plan.State is not null || WorkerTrials.BacklogOf(trials.References[0].First) is not { } backlog
            || !application.Supports(backlog))
        {
            return;
        }

        foreach (int? partner in partners.TakeWhile(_ => !trials.IsDamaged))
        {
            TrialResult control = trials.Try(backlog with { Partner = partner });
            if (control is { IsInjected: true, First.IsFatal: false } && control.First.Status == usual.Status)
            {
                trials.Keep(control);
            }
        }
    }

    // A later request of the test may be accepted even before this one has created their row.
    private ActorPair? PairByKey(int index)
    {
        if (trials.Plan.State is not null || trials.Plan.RoleOf(index) != PartnerRole.Successor)
        {
            return null;
        }

        bool createsRow =
            RequestValues.At(application.Request!, trials.Plan.Partners[index].Keys[0]) is { } key
                && FreshKeys.ColumnsWith(key, usual).Any(static one => !one.IsKey);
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
        bool sharesEntry = IsCachedQuery && trials.Plan.RoleOf(index) switch
        {
            PartnerRole.FreshCopy => true,
            PartnerRole.OtherUser => OmitsLoad(trials.Try(pair.AsActorsOf(new(Reference.Sequence))).Second),
            _ => false,
        };
        return sharesEntry ? pair : null;
    }

    private ActorPair? PairAsWriter(int index)
    {
        if (Loads is [] || trials.Plan.RoleOf(index) != PartnerRole.Writer)
        {
            return null;
        }

        RequestOutcome write = TryPartnerFirst(index).First;
        ObservedCall? load = Array.Find(Loads, one => KeptLoads.IsChangedBy(one, write));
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
