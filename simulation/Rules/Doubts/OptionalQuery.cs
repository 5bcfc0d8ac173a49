using SimGraph.Rules.Comparison;
using SimGraph.Rules.Outcomes;

namespace SimGraph.Rules.Doubts;

/// <summary>
/// The changes of a GET may be optional, because HTTP lets clients repeat it or answer it from a cache. An example is a counter of
/// downloads.
/// </summary>
/// <remarks>That does not hold if a second GET is refused, as it is for a link that is valid once.</remarks>
internal sealed class OptionalQuery : Doubt
{
    public override string Name => "optional-query";

    public override bool AppliesTo(Breach breach, Evidence evidence)
    {
        bool isRepeatable = evidence.Expected.Orders.All(static order => Statuses.IsSuccess(order.Second!.Status));
        return evidence.Expected.IsQuery && isRepeatable && !breach.Difference.IsEmpty;
    }

    public override string Condition(Breach breach, Evidence evidence) => "the changes of this query are optional";

    // A count of reads is wrong after each repetition of a client anyway.
    public override Breach Refine(Breach breach, Evidence evidence)
    {
        bool countsReads = breach.Difference.Has(part => evidence.Once.At(part).Any(static usual => usual.Growth == 1));
        bool doesMore = breach.Difference.Has(static part => part is { IsCall: true } or { IsDeletion: true });
        return breach with { IsMinor = countsReads && !doesMore };
    }
}
