using SimGraph.Rules.Calls;
using SimGraph.Rules.Comparison;
using SimGraph.Rules.Effects;

namespace SimGraph.Rules.Doubts;

/// <summary>
/// A request may also delete old data. For example, a sign-in also runs <c>DELETE FROM sessions WHERE expires &lt; now()</c>. If that
/// fails, the next sign-in deletes the same rows.
/// </summary>
/// <remarks>Likewise, the next <c>LTRIM</c> shortens a list that has grown too long.</remarks>
internal sealed class LaterCleanup : DoubtAboutChanges
{
    public override string Name => "later-cleanup";

    public override bool Excuses(EffectPart change, Breach breach, Evidence evidence)
    {
        if (OnlyLacksTrim(change.Subject, evidence))
        {
            return true;
        }

        if (!change.IsDeletion || evidence.Fault?.Missing.Contains(change) != true)
        {
            return false;
        }

        ObservedCall[] deletions = [.. evidence.Expected.Alone.Calls.Where(change.MayBeMadeBy)];
        bool deletesByAge = change.Row!.Columns.Where(static column => Values.TimeOf(column.Old) is not null)
            .Any(column => deletions.Any(call => TableNames.IsLimited(column.Name, call)));
        bool isOnTheSide = evidence.Once.Without(evidence.Fault.Missing).HasData;
        return deletesByAge && isOnTheSide;
    }

    protected override string Condition(Effect excused, Breach breach) =>
        $"a later request deletes the {(excused.Parts[0].Row?.Life is null ? "expired rows" : "oldest elements")} of {NamesOf(excused)}";

    private static bool OnlyLacksTrim(string keys, Evidence evidence)
    {
        if (evidence.Fault?.Missing.Parts is not [var removed] || !IsRemovedElement(removed))
        {
            return false;
        }

        bool hasAddedElement = evidence.Committed.Has(part => part.IsInsertion && part.Row!.IsOfSameRow(removed.Row!));
        bool eachRequestRemovesOne = evidence.Expected.Twice.Where(IsRemovedElement).Parts.Count == 2;
        return hasAddedElement && eachRequestRemovesOne;

        bool IsRemovedElement(EffectPart part) => part is { IsDeletion: true, Row.Life: not null } && part.Subject == keys;
    }
}
