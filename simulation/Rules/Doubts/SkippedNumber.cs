using SimGraph.Rules.Calls;
using SimGraph.Rules.Comparison;
using SimGraph.Rules.Effects;

namespace SimGraph.Rules.Doubts;

/// <summary>Numbers from a counter may have gaps. For example, a request takes 42 and fails, so its retry inserts the ticket 43.</summary>
/// <remarks>The counter must only give numbers to new rows, as a sequence does.</remarks>
internal sealed class SkippedNumber : Doubt
{
    public override string Name => "skipped-number";

    public override bool AppliesTo(Breach breach, Evidence evidence)
    {
        if (evidence.Fault?.Retried is not { } retried)
        {
            return false;
        }

        // The retry has inserted the rows of a second request in place of those of the first.
        (Effect once, Effect twice) = (evidence.Once, evidence.Expected.Twice);
        bool isLikeSecondRequest = retried.Without(twice).IsEmpty && retried.Parts.Count == once.Parts.Count;
        bool hasRenumberedRow = retried.Without(once).Has(row => row.IsInsertion && twice.At(row).Count() > once.At(row).Count());
        return isLikeSecondRequest && hasRenumberedRow && evidence.Committed.Parts is [var only] && IsCounter(only, twice)
            && !HasBound(only, evidence);
    }

    public override string Condition(Breach breach, Evidence evidence) => $"{evidence.Committed.Parts[0].Name} may skip a number";

    // With "WHERE sold < capacity", each skipped number is a lost seat.
    private static bool HasBound(EffectPart counter, Evidence evidence) =>
        counter.Cells.Any(cell => evidence.Expected.Alone.Calls.Any(call => TableNames.IsLimited(cell.Name, call)));

    private static bool IsCounter(EffectPart change, Effect twice) =>
        change.IsInsertion ? !twice.Contains(change) && change.Cells.Any(static cell => cell.New == "1") : change.Growth == 1;
}
