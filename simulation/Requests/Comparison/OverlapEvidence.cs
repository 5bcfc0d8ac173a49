using SimGraph.Hosting.Requests.Effects;
using SimGraph.Hosting.Requests.Judging;
using SimGraph.Hosting.Requests.Outcomes;
using SimGraph.Hosting.Requests.Trials;

namespace SimGraph.Hosting.Requests.Comparison;

/// <summary>Compares two overlapping requests with their sequences. A request that is refused may be missing from a sequence.</summary>
internal sealed class OverlapEvidence
{
    private readonly Evidence _evidence;
    private readonly AnswerKind _own;
    private readonly AnswerKind _other;

    public OverlapEvidence(Evidence evidence)
    {
        _evidence = evidence;
        RequestOutcome outcome = evidence.Trial.First;
        AnswerKind other = Expected.OtherAnswers.KindOf(outcome.OtherStatus ?? outcome.Status, outcome.OtherAnswer);
        _own = MeaningOf(evidence.Answer, IsPair ? Reference.PartnerFirst : Reference.Sequence);
        _other = MeaningOf(other, Reference.Sequence);

        Nearest = AllowedEffects(refusal: AnswerKind.OtherFlag).MinBy(allowed => DifferenceTo(allowed).Parts.Count)!;
        Difference = DifferenceTo(Nearest);
        Surplus = Difference.IsEmpty ? Effect.None : Committed.Without(Nearest);
        Missing = Difference.IsEmpty ? Effect.None : Nearest.Without(Committed);
    }

    public bool IsPair => _evidence.Trial.Trial.Partner is not null;

    /// <summary>The allowed effect that differs least.</summary>
    public Effect Nearest { get; }

    public Effect Difference { get; }

    public Effect Surplus { get; }

    public Effect Missing { get; }

    public bool HasRefusal => _own >= AnswerKind.OtherFlag || _other >= AnswerKind.OtherFlag;

    /// <summary>Whether both requests have succeeded, although each sequence refuses one.</summary>
    public bool AcceptsTooMany => !HasRefusal && !Expected.Orders.Any(Expected.AcceptsSecond);

    private Expectation Expected => _evidence.Expected;

    private Effect Committed => _evidence.Committed;

    /// <summary>Ranks the difference. Rules choose only its name, so that all of them agree on what is an error.</summary>
    public Judgement Judge() => Judgement.Error(Difference)
        .Unless(Expected.IsBackground(Difference) && !AcceptsTooMany, "background work may combine or repeat these changes")
        .Unless(TogglesOnce(), "both clients want the same state")
        .Unless(AllowedEffects(refusal: AnswerKind.OtherData).Any(Committed.Is), "the other answer reports a refusal")
        .Unless(HasRefusal && Missing.IsEmpty && Surplus.HasOnly(IsNovel), "the additional changes only record the refusal")
        .Unless(OnlyValuesDiffer(), "both values are valid")
        .Unless(HasRefusal && Bookkeeping.CountsWrites(Expected, Difference), Bookkeeping.WriteCounter)
        .UnlessLog(!AcceptsTooMany && Bookkeeping.MayBeLog(Expected, Difference));

    // Whether a second copy stamps a row again may depend on what it has seen. A timestamp that the first one sets is data.
    private Effect DifferenceTo(Effect allowed) =>
        !IsPair && Committed.Is(_evidence.Once) && _evidence.Once.HasData && Committed.WithoutTimestamps().Is(allowed.WithoutTimestamps())
            ? Effect.None : Committed.DifferenceTo(allowed);

    private bool IsNovel(EffectPart part) => !part.IsDeletion && !Expected.Known.Contains(part) && !Expected.IsAmount(part);

    private bool OnlyValuesDiffer() => Surplus.HasOnly(IsNovel) && Surplus.Beyond(Missing).IsEmpty && Missing.Beyond(Surplus).IsEmpty;

    /// <summary>An answer is no refusal if a request that is accepted after the other has one like it.</summary>
    private AnswerKind MeaningOf(AnswerKind answer, TrialKind asSecond)
    {
        TrialResult order = Expected.Orders.First(one => one.Trial.Kind == asSecond);
        return Expected.AcceptsSecond(order) && Expected.SecondAnswerOf(order) == answer ? AnswerKind.Usual : answer;
    }

    // A second request undoes the first, as with a button for "follow". A deleted row returns with another key.
    private bool TogglesOnce()
    {
        Effect once = _evidence.Once, twice = Expected.Twice;
        bool returns = once.Parts is [{ IsDeletion: true } deleted]
            && twice.Without(once).Parts is [{ IsInsertion: true } inserted] && inserted.Subject == deleted.Subject;
        return !IsPair && Committed.Is(once) && ((once.HasData ? !twice.HasData : twice.IsEmpty) || returns);
    }

    private IEnumerable<Effect> AllowedEffects(AnswerKind refusal)
    {
        (bool isRefused, bool isOtherRefused) = (_own >= refusal, _other >= refusal);
        foreach (TrialResult order in Expected.Orders)
        {
            yield return Expected.Reader.Read(order.Second!);
            bool isSecondRefused = order.Trial.Kind == Reference.PartnerFirst ? isRefused : isOtherRefused;
            if (isSecondRefused || (!IsPair && isRefused))
            {
                yield return Expected.Reader.Read(order.First);
            }
        }

        if (isRefused && isOtherRefused)
        {
            yield return Effect.None;
        }
    }
}
