using SimGraph.Hosting.Requests.Comparison;
using SimGraph.Hosting.Requests.Effects;

namespace SimGraph.Hosting.Requests.Doubts;

/// <summary>
/// A second request undoes the first, as with a button for "follow". Two overlapping copies then switch it once, and not on and off again.
/// That is what a user wants who has clicked twice.
/// </summary>
internal sealed class Toggle : Doubt
{
    public override string Name => "toggle";

    public override bool AppliesTo(Breach breach, Evidence evidence)
    {
        Effect once = evidence.Once, twice = evidence.Expected.Twice;
        if (evidence.Overlap is not { IsPair: false } || !evidence.Committed.Is(once))
        {
            return false;
        }

        // A toggle may also set and clear a time, or leave the time of its latest change.
        bool isUndone = once.Rows.HasData ? !twice.Rows.HasData : twice.IsEmpty;
        if (isUndone)
        {
            return true;
        }

        // A row that is deleted and inserted again has another key, so the two changes do not cancel.
        string[] deleted = twice.Where(static part => part.IsDeletion).Tables;
        string[] inserted = twice.Where(static part => part.IsInsertion).Tables;
        bool onlyReplacesRows = twice.WithoutTimestamps().HasOnly(static part => part is { IsDeletion: true } or { IsInsertion: true });
        return onlyReplacesRows && deleted.SequenceEqual(inserted) && !once.Has(static part => part.IsInsertion);
    }

    public override string Condition(Breach breach, Evidence evidence) => "both clients want the same state";
}
