using SimGraph.Rules.Comparison;
using SimGraph.Rules.Doubts;
using SimGraph.Rules.Effects;

namespace SimGraph.Rules.Requests;

/// <summary>
/// A table has more new rows than it should. For example, the response to an <c>INSERT</c> is lost, and the application repeats it. Or two
/// overlapping sign-ups both find that the address is free.
/// </summary>
internal sealed class DuplicateRow : RequestRule
{
    public override string Name => "duplicate-row";

    public override string Claim => "A row that is meant once is inserted once.";

    public override string Predicate => "inserts a duplicate row";

    public override string Repair => "Add a unique index, on a key that is chosen before the first attempt, and handle its violation.";

    public override IReadOnlyList<Doubt> Doubts { get; } = SharedDoubts.OfConflicts;

    public override string RepairOf(Evidence evidence) =>
        evidence.Overlap is null ? Repair : "Add a unique index on the columns that identify the row, and handle its violation.";

    public override string FamilyOf(Evidence evidence) => evidence.Overlap is null ? "repeated" : "overlap";

    public override Breach? Check(Evidence evidence)
    {
        if (evidence.Overlap is { } overlap)
        {
            bool hasCopy = overlap.Surplus.Where(static part => part.IsInsertion).Has(overlap.Nearest.Contains);
            return hasCopy ? overlap.ToBreach() : null;
        }

        Effect rows = evidence.Fault?.Duplicates.Where(static part => part.IsInsertion) ?? Effect.None;
        return rows.IsEmpty ? null : new Breach(Harm.Copy, rows);
    }
}
