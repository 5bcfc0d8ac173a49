using SimGraph.Rules.Effects;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Comparison;

// Two overlapping requests are correct if they are serializable: they end like one of their sequences. A request that was refused may be
// missing from that sequence, because its client knows that nothing has happened. So two sales of a seat may leave 98 of 100 seats, or 99
// if one client got status 409. This class finds the allowed effect that is nearest to the committed one, and the difference to it.
/// <summary>Compares two overlapping requests with their sequences.</summary>
internal sealed class OverlapEvidence
{
    private readonly Evidence _evidence;
    private readonly AnswerChange _own;
    private readonly AnswerChange _other;

    public OverlapEvidence(Evidence evidence)
    {
        _evidence = evidence;
        RequestOutcome outcome = evidence.Trial.First;
        AnswerChange other = Expected.OtherAnswers.KindOf(outcome.OtherStatus ?? outcome.Status, outcome.OtherAnswer);
        _own = MeaningOf(evidence.Answer, asSecondOf: IsPair ? Reference.PartnerFirst : Reference.Sequence);
        _other = MeaningOf(other, asSecondOf: Reference.Sequence);
        Nearest = AllowedEffects(refusal: AnswerChange.OtherFlag).MinBy(allowed => DifferenceTo(allowed).Parts.Count)!;
        Difference = DifferenceTo(Nearest);
        Surplus = Difference.IsEmpty ? Effect.None : Committed.Without(Nearest);
        Missing = Difference.IsEmpty ? Effect.None : Nearest.Without(Committed);
    }

    /// <summary>Whether the second request is a partner, and not a plain copy.</summary>
    public bool IsPair => _evidence.Trial.Trial.Partner is not null;

    /// <summary>The allowed effect that differs least from the committed one.</summary>
    public Effect Nearest { get; }

    /// <summary>The <see cref="Surplus"/> and the <see cref="Missing"/> changes. It is empty if the data is right.</summary>
    public Effect Difference { get; }

    /// <summary>The committed changes that <see cref="Nearest"/> lacks.</summary>
    public Effect Surplus { get; }

    /// <summary>The changes of <see cref="Nearest"/> that are not committed.</summary>
    public Effect Missing { get; }

    /// <summary>Whether one of the clients was told of a failure.</summary>
    public bool HasRefusal => _own >= AnswerChange.OtherFlag || _other >= AnswerChange.OtherFlag;

    /// <summary>Whether both requests have succeeded, although each sequence refuses one.</summary>
    public bool AcceptsTooMany => !HasRefusal && !_evidence.IsBackground && !Expected.Orders.Any(Expected.AcceptsSecond);

    /// <summary>Whether the data would be right if any unusual answer, such as <c>{"reserved": 0}</c>, counted as a refusal.</summary>
    public bool IsRightIfUnusualAnswerRefuses => AllowedEffects(refusal: AnswerChange.OtherData).Any(Committed.Is);

    /// <summary>Whether the surplus consists of values that no sequence writes, and neither deletes a row nor changes an amount.</summary>
    public bool HasOnlyNovelSurplus =>
        Surplus.HasOnly(part => !part.IsDeletion && !Expected.Known.Contains(part) && !Expected.IsAmount(part));

    private Expectation Expected => _evidence.Expected;

    private Effect Committed => _evidence.Committed;

    /// <summary>Returns the breach whose harm is the <see cref="Difference"/>.</summary>
    public Breach ToBreach() => new(Harm.Conflict, Difference)
    {
        Repair = Expected.Alone.Calls.FirstOrDefault(call => Difference.Has(part => part.MayBeMadeBy(call)))?.Protocol.ConflictRepair,
    };

    private Effect DifferenceTo(Effect allowed)
    {
        // Whether the second of two equal requests updates a timestamp again may depend on what it has read. A timestamp that the first one
        // sets counts as data.
        bool copiesActOnce = !IsPair && _evidence.Once.HasData && Committed.Is(_evidence.Once);
        if (copiesActOnce && Committed.WithoutTimestamps().Is(allowed.WithoutTimestamps()))
        {
            return Effect.None;
        }

        return Committed.DifferenceTo(allowed);
    }

    // {"liked": false} is no refusal if a second request that is accepted gets such an answer too.
    private AnswerChange MeaningOf(AnswerChange answer, Reference asSecondOf)
    {
        TrialResult order = Expected.Orders.First(one => one.Trial.Kind == asSecondOf);
        return Expected.AcceptsSecond(order) && Expected.SecondAnswerOf(order) == answer ? AnswerChange.Usual : answer;
    }

    /// <param name="refusal">The mildest answer that counts as a refusal.</param>
    private IEnumerable<Effect> AllowedEffects(AnswerChange refusal)
    {
        (bool isOwnRefused, bool isOtherRefused) = (_own >= refusal, _other >= refusal);
        foreach (TrialResult order in Expected.Orders)
        {
            yield return Expected.Reader.Read(order.Second!);

            // Of two copies, either may count as the second.
            bool isSecondRefused = Expectation.IsPartnerFirst(order) ? isOwnRefused : isOtherRefused;
            if (isSecondRefused || (!IsPair && isOwnRefused))
            {
                yield return Expected.Reader.Read(order.First);
            }
        }

        // A request that arrives during a job may count as earlier than that job.
        if (_evidence.IsBackground && Expected.Backlog is { } backlog)
        {
            yield return Expected.Reader.Read(backlog.First);
        }

        if (isOwnRefused && isOtherRefused)
        {
            yield return Effect.None;
        }
    }
}
