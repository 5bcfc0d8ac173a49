using SimGraph.Rules.Calls;
using SimGraph.Rules.Comparison;
using SimGraph.Rules.Effects;
using SimGraph.Rules.Rows;

namespace SimGraph.Rules.Doubts;

/// <summary>
/// A value may only count writes or attempts, and is then rightly higher after a retry. Examples are the version of a row, a concurrency
/// token, the attempts of a job, and the counter of a rate limit.
/// </summary>
internal sealed class WriteCounter : DoubtAboutChanges
{
    public override string Name => "write-counter";

    public override bool Excuses(EffectPart change, Breach breach, Evidence evidence)
    {
        // A fault adds attempts. But if two requests both succeed, a counter that has missed one of them is a lost update. The
        // exception is the version of a toggle, which two overlapping clicks switch only once.
        if (evidence.Overlap is { HasRefusal: false })
        {
            bool rowIsToggled = breach.Difference.Where(other => other.Subject == change.Subject)
                .Has(other => other.IsUpdate && !evidence.Expected.Twice.At(other).Any());

            // A request may also find the row up to date, and so not write it at all.
            bool hasOneWriter = evidence.Trial.First.Calls.Count(change.MayBeMadeBy) == 1;
            return IsConcurrencyToken(change, evidence.Expected)
                || ((rowIsToggled || hasOneWriter) && evidence.Expected.MayBeVersion(change));
        }

        if (change.IsInsertion)
        {
            return HasOnlyHigherCount(change, evidence);
        }

        if (change.IsTimestamp)
        {
            // The time of the latest attempt changes together with their count.
            return breach.Difference.Where(static other => !other.IsTimestamp).Has(other => IsCounter(other, breach, evidence));
        }

        return IsConcurrencyToken(change, evidence.Expected) || IsCounter(change, breach, evidence);
    }

    // A worker that resumes a job is expected to count that attempt.
    public override Breach Refine(Breach breach, Evidence evidence) =>
        evidence.IsBackground ? breach with { IsMinor = true } : breach;

    protected override string Condition(Effect excused, Breach breach)
    {
        Effect counters = excused.Where(static change => !change.IsTimestamp);
        string subject = counters.Has(static change => change.IsInsertion) ? "the number that differs in " : string.Empty;
        return $"{subject}{NamesOf(counters)} only counts or marks writes and attempts";
    }

    // UPDATE users SET name = ?, stamp = ? WHERE id = ? AND stamp = ?
    private static bool IsConcurrencyToken(EffectPart change, Expectation expected)
    {
        if (change is not { IsUpdate: true, Cells: [{ Mask: not Mask.None, Column: not null, Old: not null } cell] })
        {
            return false;
        }

        // A token that the client receives is a credential, whose renewal matters.
        bool isSentToClient = expected.Once.At(change).Any(usual => expected.Answers.Issues(usual.Cells[0].New));
        return !isSentToClient && expected.Alone.Calls.Where(change.MayBeMadeBy).Any(write => TableNames.IsCompared(cell.Name, write));
    }

    private static bool IsCounter(EffectPart change, Breach breach, Evidence evidence)
    {
        if (evidence.Once.At(change).FirstOrDefault(static usual => usual.Growth == 1) is not { } counter)
        {
            return false;
        }

        Effect correct = evidence.Once.Where(static part => !part.IsTimestamp).Where(part => !breach.Difference.At(part).Any());
        bool accompaniesChangeOfRow = correct.Has(part => ReferenceEquals(part.Row, counter.Row));
        if (accompaniesChangeOfRow || evidence.Expected.IsWrittenByRefusals(counter.Subject))
        {
            return true;
        }

        bool isTooHigh = breach.Harm is Harm.Remains or Harm.Unfinished or Harm.Copy;
        return isTooHigh && MayLimitRate(counter, evidence.Expected);
    }

    // A rate limit counts the request before it does anything else. Its row is either unrelated to the other changes, or has nothing but
    // the count and a key, and the request reads that count. A count of likes, in contrast, stands in the post to which the like refers.
    private static bool MayLimitRate(EffectPart counter, Expectation expected)
    {
        ObservedCall? firstWrite = expected.Alone.Calls.FirstOrDefault(call =>
            TableNames.WritesTable(call) || expected.Once.Tables.Any(keys => TableNames.IsWritten(keys, call)));
        Effect purpose = expected.Once.Where(part => part.Subject != counter.Subject);
        if (firstWrite is null || !counter.MayBeMadeBy(firstWrite) || !purpose.HasData)
        {
            return false;
        }

        RowChange row = counter.Row!;
        bool isMentioned = purpose.Parts.SelectMany(static part => part.Cells)
            .Any(cell => cell is { IsKey: false, Mask: Mask.None } && cell.New == row.Key);
        if (!isMentioned && !row.IsReferenced)
        {
            return true;
        }

        bool hasOtherData = row.Unchanged.Where(column => !TableNames.IsCompared(column.Name, firstWrite))
            .Any(static column => !column.IsKey && Values.TimeOf(column.Old) is null);
        bool isRead = expected.Alone.Calls.Any(call => TableNames.IsRead(row.Table, call))
            || firstWrite.Statements.Any(static sql => sql.Facts.HasReturning);
        return isRead && !hasOtherData;
    }

    // A row that the request inserts itself, such as a job, ends with attempts = 2 instead of 1. All other changes must be right, because
    // a state such as Failed = 2 instead of Done = 1 looks the same.
    private static bool HasOnlyHigherCount(EffectPart row, Evidence evidence)
    {
        Effect actual = evidence.Fault?.Retried ?? evidence.Committed;
        Effect missing = evidence.Once.Without(actual), surplus = actual.Without(evidence.Once);
        if (missing.Parts is not [var usual] || surplus.At(usual).ToArray() is not [var own])
        {
            return false;
        }

        bool hasDoneOtherWork = evidence.Once.Without(missing).HasData;
        if (row.Place != usual.Place || !hasDoneOtherWork)
        {
            return false;
        }

        (decimal? Own, decimal? Usual)[] differing =
        [
            .. from cell in own.Cells
               join usualCell in usual.Cells on cell.Path equals usualCell.Path
               where cell.Compared != usualCell.Compared
               select (Values.NumberOf(cell.New), Values.NumberOf(usualCell.New)),
        ];
        return differing is [{ Usual: 0 or 1 } count] && count.Own == count.Usual + 1;
    }
}
