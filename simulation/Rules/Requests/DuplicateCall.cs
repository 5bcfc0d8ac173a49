using SimGraph.Rules.Comparison;
using SimGraph.Rules.Doubts;
using SimGraph.Rules.Effects;
using SimGraph.Rules.Outcomes;

namespace SimGraph.Rules.Requests;

/// <summary>
/// Another server has received a change twice. The second call may come from a concurrent duplicate, from the application's own retry, or
/// from a client that repeats its request. For example, the response of a payment provider is lost, and the retry charges the card again.
/// </summary>
/// <remarks>
/// The guest has already merged the calls that the server can recognize as copies: see <see cref="RequestOutcome.Effects"/>.
/// </remarks>
internal sealed class DuplicateCall : RequestRule
{
    public override string Name => "duplicate-call";

    public override string Claim => "Another server receives each change once.";

    public override string Assumption => "The receiver acts on each of these calls, and does not recognize the second as a duplicate.";

    public override string Predicate => "sends a duplicate call";

    public override string Repair =>
        "Send an Idempotency-Key or a message ID that is the same for every attempt, such as the key of the row.";

    public override bool ShowsRetry => true;

    public override IReadOnlyList<Doubt> Doubts { get; } =
        [new LookupCall(), new ReceiverDeduplicates(), .. SharedDoubts.OfConflicts, .. SharedDoubts.OfRemains];

    public override string FamilyOf(Evidence evidence) => "resent";

    public override Breach? Check(Evidence evidence)
    {
        if (evidence.Overlap is { IsPair: false, Missing.IsEmpty: true, Surplus: { IsEmpty: false, Rows.IsEmpty: true } } overlap)
        {
            return overlap.ToBreach();
        }

        if (evidence.Fault is not { } fault)
        {
            return null;
        }

        if (!fault.Duplicates.Calls.IsEmpty)
        {
            return new Breach(Harm.Copy, fault.Duplicates.Calls) { Site = SiteOfWorker(evidence) };
        }

        if (!fault.CallsOfRetry.IsEmpty)
        {
            return new Breach(Harm.Remains, fault.CallsOfRetry) { Site = SiteOfWorker(evidence) };
        }

        // To repeat a complete POST is to make a second request. But a client may repeat a PUT or a DELETE, and expects no further effect.
        if (evidence.Expected.Plan.IsIdempotent && fault is { Missing.IsEmpty: true, Retried: { } both })
        {
            Effect again = evidence.Expected.CallsSentAgainIn(both);
            return again.IsEmpty ? null : new Breach(Harm.Copy, again);
        }

        return null;
    }

    // One worker sends the calls of many routes.
    private string? SiteOfWorker(Evidence evidence) =>
        evidence is { IsBackground: true, FaultedCall.Worker: { } worker } ? $"{Name} {worker}" : null;
}
