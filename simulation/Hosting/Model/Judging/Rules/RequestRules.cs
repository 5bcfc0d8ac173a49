using SimGraph.Hosting.Model.Calls;
using SimGraph.Hosting.Model.Effects;
using SimGraph.Hosting.Model.Requests;

namespace SimGraph.Hosting.Model.Judging.Rules;

/// <summary>All rules. If a trial breaks several, the first error counts, or else the first warning.</summary>
internal static class RequestRules
{
    public static IReadOnlyList<RequestRule> All { get; } =
    [
        new HostStops(),
        new Hang(),
        new DuplicateDelivery(),
        new NoRecovery(),
        new LostUpdate(),
        new DoubleUpdate(),
        new DuplicateRow(),
        new DuplicateCall(),
        new PartialWrite(),
        new LostWrite(),
        new WriteSkew(),
        new DoubleUse(),
        new UnhandledConflict(),
        new ConflictingAnswers(),
        new IgnoredFailure(),
        new FallbackValue(),
        new UnrelatedException(),
        new WrongStatus(),
    ];

    public static (RequestRule Rule, Judgement Judgement) Check(Evidence evidence) =>
        All.Select(rule => (Rule: rule, Judgement: Check(rule, evidence)))
            .MinBy(static one => (!one.Judgement.IsError, one.Judgement.IsSound, one.Judgement.IsMinor));

    // HTTP lets clients repeat or omit a query, so its changes cannot be essential, unless a repetition is refused.
    private static Judgement Check(RequestRule rule, Evidence evidence)
    {
        Judgement judgement = WeighTest(rule.Check(evidence), rule, evidence);
        bool isOptional = evidence.Expected.IsQuery && evidence.Expected.Orders.All(static one => Statuses.IsSuccess(one.Second!.Status));
        if (!isOptional || judgement.Difference.IsEmpty)
        {
            return judgement;
        }

        // Such a count of reads is wrong after each repetition anyway.
        Effect difference = judgement.Difference;
        bool countsReads = difference.Has(part => evidence.Once.At(part).Any(static usual => usual.Growth == 1))
            && !difference.Has(static part => part.IsCall || part.IsDeletion);
        return judgement.Unless(isDoubtful: true, "the changes of this query are optional") with { IsMinor = countsReads };
    }

    /// <summary>Considers what the test has replaced, or does not show.</summary>
    private static Judgement WeighTest(Judgement judgement, RequestRule rule, Evidence evidence)
    {
        // The InMemory provider keeps a part of a save that meets a conflict.
        if (evidence.Overlap is { HasRefusal: true } && evidence.Struck?.Protocol == CallProtocol.InMemory)
        {
            return Judgement.Sound;
        }

        string? guard = evidence.Expected.Alone.MissingGuard;
        bool overlaps = evidence.Overlap is not null;
        return judgement
            .Unless(guard is not null && (overlaps || rule is PartialWrite), guard!)
            .Unless(evidence.Trial.First.MayHaveNotified && (overlaps || rule is LostWrite), "the handler reports what it has caught");
    }
}
