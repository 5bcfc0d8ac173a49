using System.Globalization;
using SimGraph.Hosting.Requests.Calls;
using SimGraph.Hosting.Requests.Comparison;
using SimGraph.Hosting.Requests.Effects;
using SimGraph.Hosting.Requests.Rows;

namespace SimGraph.Hosting.Requests.Doubts;

/// <summary>
/// A table may only be a log. For example, each sign-in inserts a row into a table of attempts, and a retry inserts a second one. A log
/// accompanies the real effect, only grows, has no amounts, and is not used: no query of the request reads it, and no row refers to it.
/// </summary>
internal sealed class LogTable : DoubtAboutChanges
{
    public override string Name => "log-table";

    public override bool Excuses(EffectPart change, Breach breach, Evidence evidence)
    {
        if (!change.IsInsertion || !FitsTrial(change, breach, evidence))
        {
            return false;
        }

        Expectation expected = evidence.Expected;
        bool hasOtherPurpose = expected is { IsQuery: true } or { Once.IsEmpty: true }
            || expected.Once.Where(part => !breach.Difference.At(part).Any()).HasData;
        if (!hasOtherPurpose)
        {
            return false;
        }

        return expected.IsWrittenByRefusals(change.Subject) || IsUnused(change.Subject, expected);
    }

    // One log serves many routes, so they share one finding. Leaving the table out would also hide the loss of its rows.
    public override Breach Refine(Breach breach, Evidence evidence)
    {
        string[] tables = breach.Difference.Where(change => Excuses(change, breach, evidence)).Tables;
        if (breach.Harm == Harm.Loss)
        {
            return breach with { Site = Breach.CauseOf(tables) };
        }

        return breach with { SharedCause = Breach.CauseOf(tables), AcceptableTable = tables is [var only] ? only : null };
    }

    protected override string Condition(Effect excused, Breach breach) =>
        breach.Harm == Harm.Loss ? $"{NamesOf(excused)} is a log that may lack a row" : $"{NamesOf(excused)} only records attempts";

    private static bool FitsTrial(EffectPart row, Breach breach, Evidence evidence)
    {
        if (evidence.Fault is not { } fault)
        {
            // If a sequence refuses the second request, its row is no harmless trace, but the very thing that should be refused.
            return evidence.Overlap is { AcceptsTooMany: false };
        }

        if (breach.Harm == Harm.Loss)
        {
            // A request may write its log on a best-effort basis.
            return DescribesEvent(row, evidence.Expected) && !fault.Regular.IsEmpty && !evidence.Kind.ReplacesHost;
        }

        // A row that even the retry of a failed request does not write is a partial write, as with an outbox outside the transaction.
        bool isMissingAfterRetry = fault.Retried is { } both && evidence.Once.Without(both).At(row).Any();
        return !isMissingAfterRetry;
    }

    // An entry of a log says in words what has happened. A row that only has keys, or that is the child of a new row, is data.
    private static bool DescribesEvent(EffectPart row, Expectation expected)
    {
        HashSet<string?> newTables = [.. expected.Once.Where(static part => part.IsInsertion).Tables];
        if (row.Cells.Any(cell => newTables.Contains(cell.Column?.References)))
        {
            return false;
        }

        return row.Cells.Where(static cell => cell is { IsKey: false, IsTimestamp: false })
            .Where(static cell => Values.NumberOf(cell.New) is null && Values.TimeOf(cell.New) is null)
            .Any(static cell => !Guid.TryParse(cell.New, out _));
    }

    private static bool IsUnused(string table, Expectation expected)
    {
        if (expected.Alone.Calls.Where(static call => !call.Writes).Any(call => TableNames.IsRead(table, call)))
        {
            return false;
        }

        Effect changes = expected.Known.Where(part => part.Subject == table);
        if (changes.Has(static part => part is { IsInsertion: false } or { Row.IsReferenced: true }))
        {
            return false;
        }

        // A schema may lack its foreign keys, and a new row or the answer then shows the reference.
        HashSet<string?> keys = [.. expected.Alone.Rows.Where(row => row.Table == table).Select(static row => row.Key)];
        bool isReferenced = expected.Once.Where(part => part.Subject != table).Parts.SelectMany(static part => part.Cells)
            .Any(cell => cell is { IsKey: false, Mask: not Mask.None } && keys.Contains(cell.New));
        bool isReturned = keys.Where(expected.Answers.Issues).Any(key => expected.Alone.Rows.Count(row => row.Key == key) == 1);
        return !isReferenced && !isReturned && !changes.Has(row => HasAmount(row, expected));
    }

    // A log has numbers too: the status of the answer, and the keys of the rows that the request has changed, or to which those refer.
    private static bool HasAmount(EffectPart row, Expectation expected)
    {
        RowChange[] others = [.. expected.Alone.Rows.Where(other => other.Table != row.Subject)];
        HashSet<string?> labels =
        [
            expected.Alone.Status.ToString(CultureInfo.InvariantCulture),
            .. others.Select(static other => other.Key),
            .. others.SelectMany(static other => other.Columns.Concat(other.Unchanged))
                .Where(static column => column.References is not null).Select(static column => column.New ?? column.Old),
        ];
        return row.Cells.Where(static cell => cell is { Column: not null, IsKey: false, Mask: Mask.None })
            .Where(cell => !labels.Contains(cell.New))
            .Any(static cell => Values.NumberOf(cell.New) is not (null or 0));
    }
}
