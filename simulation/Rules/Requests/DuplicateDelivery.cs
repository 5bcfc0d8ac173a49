using SimGraph.Rules.Comparison;
using SimGraph.Rules.Doubts;
using SimGraph.Rules.Effects;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Requests;

/// <summary>
/// A consumer has received one message twice, and has changed rows both times. For example, an acknowledgement is lost, so the consumer
/// bills the order again.
/// </summary>
/// <remarks>Brokers deliver at least once, so the repair is always in the consumer.</remarks>
internal sealed class DuplicateDelivery : RequestRule
{
    public override string Name => "duplicate-delivery";

    public override string Claim => "A message that is delivered again changes nothing.";

    public override string Assumption => "The further change is no intended record of the second delivery.";

    public override string Predicate => "applies a message twice";

    public override string Repair =>
        "Let the consumer store the ID of each message in the transaction of its changes, and skip the IDs that it knows.";

    public override IReadOnlyList<Doubt> Doubts { get; } = [new LogTable(), new WriteCounter()];

    public override string FamilyOf(Evidence evidence) => "redelivered";

    public override Breach? Check(Evidence evidence)
    {
        if (evidence.Fault is not { } fault || evidence.FindRepeatedCall(static call => call.IsDelivery()) is not { } delivery)
        {
            return null;
        }

        Effect repeated = fault.Duplicates.Plus(fault.Doubled);
        if (evidence.Kind is RedeliveryTrial)
        {
            // The second delivery may also undo the first, for example by setting a state back.
            if (repeated.IsEmpty && !fault.Missing.Beyond(fault.HandlerWrites).IsEmpty)
            {
                repeated = fault.Regular.WithoutTimestamps().DifferenceTo(evidence.Once.WithoutTimestamps());
            }
        }
        else if (!evidence.Expected.IsBackground(repeated))
        {
            // The request has repeated its own changes too, so the consumer is not the cause.
            return null;
        }

        // Many faults end in a second delivery, and all of them have one cause.
        return repeated.Rows.IsEmpty ? null : new Breach(Harm.Copy, repeated) { SharedCause = $"{FamilyOf(evidence)} {delivery}" };
    }
}
