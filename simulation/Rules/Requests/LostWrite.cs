using SimGraph.Rules.Comparison;
using SimGraph.Rules.Doubts;

namespace SimGraph.Rules.Requests;

/// <summary>
/// A call has failed, the request still reports success, and a part of its effect is missing. For example, a handler logs a failed
/// <c>DELETE</c>, and returns 204.
/// </summary>
/// <remarks>
/// If the host was replaced instead, the same loss breaks <see cref="LostWork"/>, <see cref="StuckWork"/> or <see cref="VolatileWork"/>.
/// </remarks>
internal sealed class LostWrite : RequestRule
{
    public override string Name => "lost-write";

    public override string Claim => "A request that reports success has its whole effect.";

    public override string Assumption =>
        "A request that reports success must have its whole effect, and no later request makes up for the missing part.";

    public override string Predicate => "reports success but has a lost write";

    public override string Repair => "Report the failure to the caller, or keep the work in a table until it has succeeded.";

    public override bool ShowsRetry => true;

    public override IReadOnlyList<Doubt> Doubts { get; } =
    [
        new LogTable(), new LaterCompletion(), new StoredFailure(), new OptionalCall(), new ReportedFailure(), new WriteCounter(),
        new ValidAlternative(), new OptionalTimestamp(), new LaterCleanup(), new LookupCall(),
    ];

    public override string FamilyOf(Evidence evidence) => "lost";

    /// <summary>Returns null unless the client was told of a success, and a change is missing or a row is gone.</summary>
    public static Breach? FindLoss(Evidence evidence)
    {
        if (evidence.Fault is not { } fault || !ClaimsSuccess(evidence, fault))
        {
            return null;
        }

        if (fault.Lost.IsEmpty && !fault.DeletesRow)
        {
            return null;
        }

        return new Breach(Harm.Loss, fault.Lost.Plus(fault.Unusual));
    }

    public override Breach? Check(Evidence evidence)
    {
        if (evidence.Kind.ReplacesHost || FindLoss(evidence) is not { } loss)
        {
            return null;
        }

        // A worker that drops its job after a failed call also loses it in a restart, and one repair helps against both.
        bool isLeftByWorker = !evidence.Fault!.Regular.IsEmpty && Workers.HaveAbandoned(evidence, loss.Difference.Tables);
        return isLeftByWorker ? loss with { WiderCause = LostWork.CauseOf(evidence) } : loss;
    }

    private static bool ClaimsSuccess(Evidence evidence, FaultEvidence fault)
    {
        if (fault.HasFailed)
        {
            return false;
        }

        if (!fault.MayHaveFailed)
        {
            return true;
        }

        // The result of a method is its usual way to report a failure.
        if (evidence.Expected.Plan is { IsDirect: true } or { IsHandler: true })
        {
            return false;
        }

        // An HTTP answer with another text may report a failure. Whatever such a request leaves is judged as a partial write.
        return fault.Regular.IsEmpty && !fault.MarksFailure;
    }
}
