using SimGraph.Rules.Comparison;
using SimGraph.Rules.Effects;

namespace SimGraph.Rules.Doubts;

/// <summary>
/// A second request may undo the first, as with a button for "follow". Two concurrent clicks then switch it only once, which is what a user
/// who double-clicks expects.
/// </summary>
/// <remarks>All of its changes must agree: one row in "likes" with a count of two is an error.</remarks>
internal sealed class Toggle : DoubtAboutChanges
{
    public override string Name => "toggle";

    public override bool Excuses(EffectPart change, Breach breach, Evidence evidence)
    {
        if (evidence.Overlap is not { IsPair: false })
        {
            return false;
        }

        Effect switched = evidence.Once.Where(part => IsUndone(part, evidence.Expected));
        Effect committedThere = evidence.Committed.Where(part => switched.At(part).Any());
        if (switched.IsEmpty || !committedThere.Is(switched))
        {
            return false;
        }

        // The sequence inserts a deleted row again, and may note when it has switched back.
        bool isInsertedAgain = change.IsInsertion && !evidence.Committed.At(change).Any()
            && switched.Has(part => part.IsDeletion && part.Subject == change.Subject);
        return switched.At(change).Any() || isInsertedAgain || change.IsTimestamp;
    }

    protected override string Condition(Effect excused, Breach breach) => "both clients want the same state";

    private static bool IsUndone(EffectPart change, Expectation expected)
    {
        (Effect once, Effect twice) = (expected.Once, expected.Twice);
        if (change.IsDeletion)
        {
            // The row returns with another key.
            return InsertsIntoTable(twice) && !InsertsIntoTable(once);
        }

        return twice.At(change).ToArray() switch
        {
            [] => !change.IsCall,
            [var row] => change.IsInsertion && HasOppositeFlag(change, row),
            _ => false,
        };

        bool InsertsIntoTable(Effect effect) => effect.Has(part => part.IsInsertion && part.Subject == change.Subject);
    }

    // The second request keeps the row, and marks it as inactive, or with the time of its deletion.
    private static bool HasOppositeFlag(EffectPart first, EffectPart second)
    {
        Cell[] differing = [.. second.Cells.Where(cell => !first.Cells.Any(old => (old.Path, old.Compared) == (cell.Path, cell.Compared)))];
        return differing is not [] && differing.All(static cell => cell.IsTimestamp || Values.IsFlag(cell.New));
    }
}
