using SimGraph.Hosting.Requests.Comparison;
using SimGraph.Hosting.Requests.Effects;
using SimGraph.Hosting.Requests.Judging;

namespace SimGraph.Hosting.Requests.Rules;

internal sealed class DoubleUpdate : RequestRule
{
    public override string Name => "double-update";

    public override string Claim => "A change that is meant once is applied once.";

    public override string Predicate => "applies an update twice";

    public override string Repair =>
        "Store a unique key of the operation in the same transaction, or repeat the check in the condition of the UPDATE.";

    public override string FamilyOf(Evidence evidence) => evidence.Overlap is null ? "repeated" : "overlap";

    public override Judgement Check(Evidence evidence)
    {
        if (evidence.Overlap is { } overlap)
        {
            bool isDoubled = overlap.Surplus.Has(part =>
                part.Growth is { } growth && overlap.Missing.At(part).Any(usual => growth == 2 * usual.Growth));
            return isDoubled ? overlap.Judge() : Judgement.Sound;
        }

        Effect? doubled = evidence.Fault?.Doubled.Plus(evidence.Fault.Duplicates.Where(static part => part.IsUpdate));
        return doubled is null or { IsEmpty: true } ? Judgement.Sound : Judgement.Error(doubled)
            .Unless(!evidence.IsBackground && evidence.Expected.IsBackground(doubled), "background work makes these changes regularly")
            .Unless(Bookkeeping.CountsWrites(evidence.Expected, doubled), Bookkeeping.WriteCounter);
    }
}
