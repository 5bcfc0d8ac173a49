using SimGraph.Hosting.Requests.Calls;
using SimGraph.Hosting.Requests.Comparison;
using SimGraph.Hosting.Requests.Judging;
using SimGraph.Hosting.Requests.Outcomes;

namespace SimGraph.Hosting.Requests.Rules;

internal sealed class NoRecovery : RequestRule
{
    public override string Name => "no-recovery";

    public override string Claim => "A request that has failed works again after the fault.";

    public override string Predicate => "does not work again";

    public override string Repair => "Release locks and reset state in a finally block, and do not keep a failed task or connection.";

    public override bool ShowsRetry => true;

    public override Judgement Check(Evidence evidence)
    {
        if (evidence.Trial.Second is not { } retry || !evidence.UsuallyEnds)
        {
            return Judgement.Sound;
        }

        Judgement error = Judgement.Error() with { Exception = retry.Errors is [var first, ..] ? first : null };
        if (retry.Status == RequestOutcome.Hung)
        {
            return error;
        }

        if (evidence.Fault is not { } fault || !FailsAgain(evidence, fault, retry))
        {
            return Judgement.Sound;
        }

        bool asksCache = !Statuses.IsServerError(retry.Status) && retry.Calls.Any(static call => call.Protocol.Role == ServerRole.Cache);
        bool mayExpire = !evidence.Trial.HasWaited && (retry.Status is 429 or 503 || asksCache);
        return error.Unless(mayExpire, "a circuit breaker, a limit or a lock expires later");
    }

    // After a part of the effect, the remains are the cause. After all of it, the retry is a second request.
    private static bool FailsAgain(Evidence evidence, FaultEvidence fault, RequestOutcome retry)
    {
        if (fault.Effect.IsEmpty && !fault.MarksFailure)
        {
            return !Statuses.IsSuccess(retry.Status) || (!evidence.Once.IsEmpty && fault.Retried!.IsEmpty);
        }

        return (fault.Effect.IsEmpty || fault.Effect.Is(evidence.Once))
            && Statuses.IsServerError(retry.Status)
            && !evidence.Expected.Includes(usual => usual.Status == retry.Status);
    }
}
