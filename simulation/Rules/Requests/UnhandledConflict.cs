using SimGraph.Rules.Comparison;
using SimGraph.Rules.Doubts;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Requests;

/// <summary>
/// Two overlapping requests get statuses that no sequence gives. For example, a unique index refuses the second of two sign-ups, which gets
/// 500 instead of 409. Or both are told that they have won, although only one change is stored. A violation is a warning.
/// </summary>
internal sealed class UnhandledConflict : RequestRule
{
    public override string Name => "unhandled-conflict";

    public override string Claim => "Overlapping requests get the answers of one after the other, or a deliberate refusal.";

    public override string Predicate => "has an unhandled conflict";

    public override string Repair =>
        "Check the number of changed rows, catch the conflict, and answer as for a second request or with 409.";

    public override IReadOnlyList<Doubt> Doubts { get; } = [new ToleratedAnswer()];

    public override string FamilyOf(Evidence evidence) => "overlap-status";

    public override Breach? Check(Evidence evidence)
    {
        if (evidence.Overlap is not { } overlap)
        {
            return null;
        }

        RequestOutcome both = evidence.Trial.First;
        int[] statuses = [both.Status, both.OtherStatus ?? both.Status];
        int[] usual = [.. evidence.Expected.Orders.SelectMany(static order => order.Outcomes()).Select(static outcome => outcome.Status)];
        if (statuses.Contains(Statuses.NotFound) && usual.All(Statuses.IsSuccess))
        {
            return WrongAnswer("404 for something that exists in every sequence");
        }

        // Wrong data breaks another rule.
        if (!overlap.Difference.IsEmpty)
        {
            return null;
        }

        if (overlap.AcceptsTooMany && !BothDelete(evidence, usual))
        {
            return WrongAnswer("that two of them are told that they were first");
        }

        // A serializable transaction is meant to fail in a conflict, and 503 asks for another attempt.
        bool fails = statuses.Except(usual).Where(Statuses.IsServerError).Any(static status => !Statuses.InvitesRetry(status));
        if (!fails || both.Calls.Any(static call => call.IsSerializationFailure))
        {
            return null;
        }

        RequestError? exception = evidence.Errors.LastOrDefault();
        string loss = evidence.Expected.Plan.IsStart ? "that a host must start again" : "a server error for the loser of a rare race";
        return WrongAnswer(loss) with
        {
            Exception = exception,
            IsMinor = true,
            WiderCause = SlowCall.CauseOf(exception),
        };

        Breach WrongAnswer(string what) =>
            new(Harm.WrongAnswer) { WrongAnswer = what, BlamesPartner = Statuses.IsServerError(both.OtherStatus ?? 0) };
    }

    // Two deletions of one row may both succeed, unless each is answered with a new value.
    private static bool BothDelete(Evidence evidence, int[] usualStatuses)
    {
        RequestPlan plan = evidence.Expected.Plan;
        bool mayDelete = evidence.Overlap!.IsPair || plan.IsDeletion || evidence.Once.Has(static part => part.IsDeletion);
        bool secondFindsNothing = usualStatuses.Contains(plan.IsHandler ? RequestOutcome.Refused : Statuses.NotFound);
        return mayDelete && secondFindsNothing && !evidence.Expected.Answers.IssuesValue;
    }
}
