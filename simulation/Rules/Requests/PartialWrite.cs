using SimGraph.Rules.Comparison;
using SimGraph.Rules.Doubts;
using SimGraph.Rules.Effects;

namespace SimGraph.Rules.Requests;

/// <summary>
/// A request has failed, and has left some of its changes. For example, a transfer debits one account, and the connection breaks before it
/// credits the other.
/// </summary>
/// <remarks>What the client's retry then does decides how bad that is.</remarks>
internal sealed class PartialWrite : RequestRule
{
    public override string Name => "partial-write";

    public override string Claim => "A request that fails leaves all of its changes or none.";

    public override string Assumption =>
        "A request that fails must leave all of its changes or none, so what remains here is not intended.";

    public override string Predicate => "leaves a partial write";

    public override string Repair => "Make all writes in one transaction, and call other servers through an outbox.";

    public override bool ShowsRetry => true;

    public override IReadOnlyList<Doubt> Doubts { get; } =
    [
        new LogTable(), .. SharedDoubts.OfRemains, new ClientRepeats(), new WriteCounter(), new SkippedNumber(), new OptionalTimestamp(),
        new LaterCleanup(), new LookupCall(),
    ];

    public override string FamilyOf(Evidence evidence) => "partial";

    public override Breach? Check(Evidence evidence)
    {
        // There is no partial write if the request has succeeded, or has left nothing but a record of its failure.
        if (evidence.Fault is not { MayHaveFailed: true, Regular.IsEmpty: false } fault)
        {
            return null;
        }

        // If the retry only sends a call again, DuplicateCall says that more precisely. A deleted row is a harm of its own.
        if (!fault.CallsOfRetry.IsEmpty)
        {
            return fault.DeletesRow ? CheckTemporaryRemains(fault) : null;
        }

        if (fault.Missing.IsEmpty && !fault.Unusual.HasData)
        {
            return CheckCompleteRequest(evidence, fault);
        }

        bool onlyStoresFailure = fault.MarksFailure && !fault.Regular.HasData;
        if (fault.RetryCompletes || onlyStoresFailure)
        {
            return CheckTemporaryRemains(fault);
        }

        // No design can intend that the changes of a failed request lock the client out permanently.
        Harm harm = evidence.StaysRefusedAfterCrash ? Harm.Defect : Harm.Remains;
        return new Breach(harm, fault.Retried?.DifferenceTo(evidence.Once) ?? fault.Regular) { Site = SiteOf(evidence, fault) };
    }

    // Many routes may end with the same separate step, such as an entry in an audit log. That is one finding. The line of a write says
    // less than that of a query, because all writes may go through one SaveChanges.
    private string? SiteOf(Evidence evidence, FaultEvidence fault) =>
        fault.Missing.Parts.ToArray() is [{ IsInsertion: true } row] && evidence.FaultedCall is { Writes: false, Source: { } source } call
            ? $"{Name} {row.Subject} {call.Name} {source.File}:{source.Line}"
            : null;

    // The request has failed after its last visible change, which is fine. But it may have missed an invisible one, such as the new time
    // in a column "last_bonus_at". That shows if a second request usually changes nothing, while the retry now grants the bonus again.
    private static Breach? CheckCompleteRequest(Evidence evidence, FaultEvidence fault)
    {
        Expectation expected = evidence.Expected;
        bool secondUsuallyChangesNothing = expected.Orders is [var order] && expected.Reader.Read(order.Second!).Is(evidence.Once);
        Effect addedByRetry = fault.Retried?.WithoutTimestamps().Without(fault.Regular.WithoutTimestamps()) ?? Effect.None;
        return secondUsuallyChangesNothing && !addedByRetry.Rows.IsEmpty ? new Breach(Harm.Defect, addedByRetry) : null;
    }

    private static Breach? CheckTemporaryRemains(FaultEvidence fault)
    {
        // A request replaces a row by DELETE and INSERT. If the client gives up in between, the old data is gone.
        if (fault.DeletesRow)
        {
            return new Breach(Harm.Defect, fault.Unusual);
        }

        // A call and a commit cannot be atomic, so an idempotency key is the best that the application can do. A message, however,
        // announces a change that has not happened.
        Effect remains = fault.Regular.WithoutTimestamps();
        return remains.Has(static part => part is { IsCall: false } or { IsMessage: true }) ? new Breach(Harm.Unfinished, remains) : null;
    }
}
