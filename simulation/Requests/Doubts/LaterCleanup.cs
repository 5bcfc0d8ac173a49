using SimGraph.Hosting.Requests.Calls;
using SimGraph.Hosting.Requests.Comparison;
using SimGraph.Hosting.Requests.Effects;

namespace SimGraph.Hosting.Requests.Doubts;

/// <summary>
/// A request may tidy up on the side. For example, a sign-in also runs <c>DELETE FROM sessions WHERE expires &lt; now()</c>. If that fails,
/// the next sign-in deletes the same rows.
/// </summary>
internal sealed class LaterCleanup : DoubtAboutChanges
{
    public override string Name => "later-cleanup";

    public override bool Excuses(EffectPart change, Breach breach, Evidence evidence)
    {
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

    protected override string Condition(Effect excused, Breach breach) => $"a later request deletes the expired rows of {NamesOf(excused)}";
}
