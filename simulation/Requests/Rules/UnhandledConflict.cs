using SimGraph.Hosting.Requests.Comparison;
using SimGraph.Hosting.Requests.Judging;
using SimGraph.Hosting.Requests.Outcomes;

namespace SimGraph.Hosting.Requests.Rules;

internal sealed class UnhandledConflict : RequestRule
{
    public override string Name => "unhandled-conflict";

    public override string Claim => "Overlapping requests get the answers of one after the other, or a deliberate refusal.";

    public override string Predicate => "has an unhandled conflict";

    public override string Repair =>
        "Check the number of changed rows, catch the conflict, and answer as for a second request or with 409.";

    public override string FamilyOf(Evidence evidence) => "overlap-status";

    public override Judgement Check(Evidence evidence)
    {
        if (evidence.Overlap is not { } overlap)
        {
            return Judgement.Sound;
        }

        RequestOutcome both = evidence.Trial.First;
        int[] statuses = [both.Status, both.OtherStatus ?? both.Status];
        int[] usual = [.. evidence.Expected.Orders.SelectMany(Expectation.OutcomesOf).Select(static outcome => outcome.Status)];
        if (statuses.Contains(Statuses.NotFound) && usual.All(Statuses.IsSuccess))
        {
            return Judgement.Warning("clients accept 404 for something that exists in every sequence");
        }

        if (!overlap.Difference.IsEmpty)
        {
            return Judgement.Sound;
        }

        // Two deletions of one row may both succeed, unless each is answered with a new value.
        bool deletes = overlap.IsPair || evidence.Once.Has(static part => part.IsDeletion) || evidence.Expected.Plan.IsDeletion;
        bool isGone = deletes && usual.Contains(evidence.Expected.Plan.IsHandler ? RequestOutcome.Refused : Statuses.NotFound);
        if (overlap.AcceptsTooMany && (!isGone || evidence.Expected.Answers.IssuesValue))
        {
            return Judgement.Warning("both clients may believe that they were first");
        }

        // The data is right, and only the loser of a rare race sees the failure.
        bool fails = statuses.Except(usual).Any(static status => Statuses.IsServerError(status) && !Statuses.InvitesRetry(status));
        RequestError? exception = evidence.Errors.LastOrDefault();
        return fails && !both.Calls.Any(static call => call.IsSerializationFailure)
            ? Judgement.Warning("clients repeat a failed request") with
            {
                Exception = exception,
                IsMinor = true,
                WiderCause = SlowCall.CauseOf(exception),
            }
            : Judgement.Sound;
    }
}
