using SimGraph.Rules.Comparison;
using SimGraph.Rules.Doubts;
using SimGraph.Rules.Effects;

namespace SimGraph.Rules.Requests;

/// <summary>
/// A value has changed twice as much as it should. For example, the response to <c>UPDATE accounts SET balance = balance - 30</c> is lost,
/// and the application repeats it. Or two overlapping requests both credit a coupon that is valid only once.
/// </summary>
internal sealed class DoubleUpdate : RequestRule
{
    public override string Name => "double-update";

    public override string Claim => "A change that is meant once is applied once.";

    public override string Predicate => "applies an update twice";

    public override string Repair =>
        "Store a unique key of the operation in the same transaction, or repeat the check in the condition of the UPDATE.";

    public override IReadOnlyList<Doubt> Doubts { get; } = SharedDoubts.OfConflicts;

    public override string FamilyOf(Evidence evidence) => evidence.Overlap is null ? "repeated" : "overlap";

    public override Breach? Check(Evidence evidence)
    {
        if (evidence.Overlap is { } overlap)
        {
            bool isDoubled = overlap.Surplus.Where(static part => part.Growth is not null)
                .Has(part => overlap.Missing.At(part).Any(usual => part.Growth == 2 * usual.Growth));
            return isDoubled ? overlap.ToBreach() : null;
        }

        if (evidence.Fault is not { } fault)
        {
            return null;
        }

        // An element that is appended twice to a document is a duplicate within an updated row.
        Effect doubled = fault.Doubled.Plus(fault.Duplicates.Where(static part => part.IsUpdate));
        return doubled.IsEmpty ? null : new Breach(Harm.Copy, doubled);
    }
}
