using SimGraph.Hosting.Requests.Comparison;
using SimGraph.Hosting.Requests.Effects;
using SimGraph.Hosting.Requests.Judging;

namespace SimGraph.Hosting.Requests.Rules;

internal sealed class PartialWrite : RequestRule
{
    public override string Name => "partial-write";

    public override string Claim => "A request that fails leaves all of its changes or none.";

    public override string Predicate => "leaves a partial write";

    public override string Repair => "Make all writes in one transaction, and call other servers through an outbox.";

    public override bool ShowsRetry => true;

    public override string FamilyOf(Evidence evidence) => "partial";

    public override Judgement Check(Evidence evidence)
    {
        if (evidence.Fault is not { MayHaveFailed: true, Effect.IsEmpty: false, CallsOfRetry.IsEmpty: true } fault)
        {
            return Judgement.Sound;
        }

        if (fault.Missing.IsEmpty && !fault.Unusual.HasData)
        {
            return JudgeComplete(evidence, fault);
        }

        if (fault.Retried?.Is(evidence.Once) == true || (fault.MarksFailure && !fault.Effect.HasData))
        {
            // A row that exists both before and after the request is gone.
            return fault.Unusual.Has(static part => part.IsDeletion)
                ? Judgement.Error(fault.Unusual)
                : JudgeTemporary(evidence, fault.Effect.WithoutTimestamps());
        }

        Effect difference = fault.Retried?.DifferenceTo(evidence.Once) ?? fault.Effect;
        bool isCompleted = fault.Retried is null || evidence.Once.Without(fault.Retried).IsEmpty;

        // Without a retry to look at, only what a retry would add again is certainly wrong.
        bool mayBeRepeatable = fault.Retried is null && !fault.Effect.Has(static part => part.IsInsertion || part.Growth is not null);
        return Remains.Weigh(Judgement.Error(difference), evidence, fault)
            .Unless(evidence.Trial.First.SkipsPipeline, "a pipeline that the test skips surrounds the handler with a transaction")
            .Unless(mayBeRepeatable, "the caller repeats it")
            .Unless(Bookkeeping.CountsWrites(evidence.Expected, difference), Bookkeeping.WriteCounter)
            .Unless(Bookkeeping.OnlyStamps(evidence.Expected, difference), Bookkeeping.OptionalTimestamp)
            .Unless(Bookkeeping.IsCleanup(evidence.Expected, fault.Missing), Bookkeeping.LaterCleanup)
            .UnlessLog(isCompleted && Bookkeeping.MayBeLog(evidence.Expected, difference));
    }

    // If a second request usually changes nothing, a retry that does shows that the mark of the first is missing, such as a new time.
    private static Judgement JudgeComplete(Evidence evidence, FaultEvidence fault)
    {
        Expectation expected = evidence.Expected;
        bool isGuarded = expected.Orders is [var order] && expected.Reader.Read(order.Second!).Is(evidence.Once);
        Effect added = fault.Retried?.WithoutTimestamps().Without(fault.Effect.WithoutTimestamps()) ?? Effect.None;
        return !isGuarded || added.Rows.IsEmpty ? Judgement.Sound : Judgement.Error(added).UnlessLog(Bookkeeping.MayBeLog(expected, added));
    }

    // A call and a commit cannot be atomic, so an idempotency key is the best that the application can do. A message, however, announces
    // a change that has not happened.
    private static Judgement JudgeTemporary(Evidence evidence, Effect remains) =>
        remains.Has(static part => !part.IsCall || part.IsMessage)
            ? Judgement.Warning("clients repeat a failed request", remains).UnlessLog(Bookkeeping.MayBeLog(evidence.Expected, remains))
            : Judgement.Sound;
}
