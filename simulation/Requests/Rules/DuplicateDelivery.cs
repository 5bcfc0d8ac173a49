using SimGraph.Hosting.Requests.Comparison;
using SimGraph.Hosting.Requests.Effects;
using SimGraph.Hosting.Requests.Judging;
using SimGraph.Hosting.Requests.Trials;

namespace SimGraph.Hosting.Requests.Rules;

internal sealed class DuplicateDelivery : RequestRule
{
    public override string Name => "duplicate-delivery";

    public override string Claim => "A message that is delivered again changes nothing.";

    public override string Predicate => "applies a message twice";

    public override string Repair =>
        "Let the consumer store the ID of each message in the transaction of its changes, and skip the IDs that it knows.";

    public override string FamilyOf(Evidence evidence) => "redelivered";

    public override Judgement Check(Evidence evidence)
    {
        if (evidence.Fault is not { } fault || evidence.FindRepeatedCall(static call => call.IsDelivery()) is not { } delivery)
        {
            return Judgement.Sound;
        }

        bool isInjected = evidence.Trial.Trial.Kind is RedeliveryTrial;
        Effect repeated = fault.Duplicates.Plus(fault.Doubled);
        if (repeated.IsEmpty && isInjected && !fault.Missing.Beyond(fault.Notes).IsEmpty)
        {
            repeated = fault.Effect.WithoutTimestamps().DifferenceTo(evidence.Once.WithoutTimestamps());
        }

        if (repeated.Rows.IsEmpty || !(isInjected || evidence.Expected.IsBackground(repeated)))
        {
            return Judgement.Sound;
        }

        // Many faults end in a second delivery, and the one repair for all of them is in the consumer.
        return (Judgement.Error(repeated) with { SharedCause = $"{FamilyOf(evidence)} {delivery}" })
            .Unless(Bookkeeping.CountsWrites(evidence.Expected, repeated), Bookkeeping.WriteCounter)
            .UnlessLog(Bookkeeping.MayBeLog(evidence.Expected, repeated));
    }
}
