using SimGraph.Rules.Comparison;
using SimGraph.Rules.Doubts;
using SimGraph.Rules.Outcomes;

namespace SimGraph.Rules.Requests;

/// <summary>
/// A request has failed, the fault is over, and the retry of the client fails too, or hangs. For example, a <c>Lazy&lt;Task&gt;</c> keeps
/// the failed load, or an exception has skipped the release of a semaphore.
/// </summary>
internal sealed class NoRecovery : RequestRule
{
    public override string Name => "no-recovery";

    public override string Claim => "A request that has failed works again after the fault.";

    public override string Assumption => "A client may send the same request again after a failure, and need not start over.";

    public override string Predicate => "does not work again";

    public override string Repair => "Release locks and reset state in a finally block, and do not keep a failed task or connection.";

    public override bool ShowsRetry => true;

    public override IReadOnlyList<Doubt> Doubts { get; } = [new LockExpires()];

    public override Breach? Check(Evidence evidence)
    {
        if (evidence.Trial.Second is not { } retry || !evidence.UsuallyEnds)
        {
            return null;
        }

        if (retry.Status != RequestOutcome.Hung && !FailsAgain(evidence, retry))
        {
            return null;
        }

        // A circuit breaker that closes again, or a lock that expires after a crash, works as designed. If only one of these two
        // conditions holds, the doubt LockExpires lowers the breach to a warning.
        if (evidence.LateSuccess is not null && LockExpires.LooksTemporary(evidence))
        {
            return null;
        }

        return new Breach(Harm.Blockage) { Exception = retry.Errors is [var first, ..] ? first : null };
    }

    private static bool FailsAgain(Evidence evidence, RequestOutcome retry)
    {
        if (evidence.Fault is not { } fault)
        {
            return false;
        }

        // Nothing has happened, so the retry must succeed, and have an effect.
        if (fault.Regular.IsEmpty && !fault.MarksFailure)
        {
            bool isSkipped = !evidence.Once.IsEmpty && fault.Retried!.IsEmpty;
            return isSkipped || !Statuses.IsSuccess(retry.Status);
        }

        // If a part of the effect is committed, that part is the cause, and the rule PartialWrite reports it.
        if (!fault.Regular.IsEmpty && !fault.Regular.Is(evidence.Once))
        {
            return false;
        }

        // The first request is complete, or is stored as failed. A second one may be refused, but not with a new server error.
        return Statuses.IsServerError(retry.Status) && !evidence.Expected.Includes(usual => usual.Status == retry.Status);
    }
}
