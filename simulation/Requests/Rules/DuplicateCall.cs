using SimGraph.Hosting.Requests.Comparison;
using SimGraph.Hosting.Requests.Effects;
using SimGraph.Hosting.Requests.Judging;

namespace SimGraph.Hosting.Requests.Rules;

internal sealed class DuplicateCall : RequestRule
{
    public override string Name => "duplicate-call";

    public override string Claim => "Another server receives each change once.";

    public override string Predicate => "sends a duplicate call";

    public override string Repair =>
        "Send an Idempotency-Key or a message ID that is the same for every attempt, such as the key of the row.";

    public override bool ShowsRetry => true;

    public override string FamilyOf(Evidence evidence) => "resent";

    public override Judgement Check(Evidence evidence)
    {
        if (evidence.Overlap is { IsPair: false, Missing.IsEmpty: true, Surplus: { IsEmpty: false, Rows.IsEmpty: true } } overlap)
        {
            return overlap.Judge();
        }

        if (evidence.Fault is not { } fault)
        {
            return Judgement.Sound;
        }

        // An outbox delivers at least once.
        if (fault.Duplicates.Calls is { IsEmpty: false } calls)
        {
            return Judge(calls).Unless(evidence.Expected.IsBackground(calls), "the receiver recognizes duplicates");
        }

        Effect retried = fault.CallsOfRetry;
        return retried.IsEmpty ? Judgement.Sound : Remains.Weigh(Judge(retried), evidence, fault);
    }

    private static Judgement Judge(Effect calls) => Judgement.Error(calls)
        .Unless(calls.HasOnly(static part => part.Call!.IsIdempotent), "the first call leaves nothing that matters");
}
