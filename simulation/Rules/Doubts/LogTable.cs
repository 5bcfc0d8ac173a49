using System.Globalization;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Comparison;
using SimGraph.Rules.Effects;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Rows;

namespace SimGraph.Rules.Doubts;

/// <summary>
/// A table may be just a log. For example, each sign-in inserts a row into a table of attempts, and a retry inserts a second one. The table
/// must only grow, have no amounts, and not be read by the handler.
/// </summary>
/// <remarks>
/// A log accompanies the real effect, only grows, has no amounts, and is not used: the handler does not read it, and no row refers to it.
/// </remarks>
internal sealed class LogTable : DoubtAboutChanges
{
    public override string Name => "log-table";

    public override bool Excuses(EffectPart change, Breach breach, Evidence evidence)
    {
        Expectation expected = evidence.Expected;
        if (!IsEntry(change, expected) || !FitsTrial(change, breach, evidence))
        {
            return false;
        }

        // If a request has nothing but such rows, they are its purpose.
        Effect purpose = expected.Once.Where(part => !breach.Difference.At(part).Any() || !IsEntry(part, expected));
        return purpose.HasData || expected is { IsQuery: true } or { Once.IsEmpty: true };
    }

    // One log serves many routes, so they share one finding. Leaving the table out would also hide the loss of its rows.
    public override Breach Refine(Breach breach, Evidence evidence)
    {
        string[] tables = breach.Difference.Where(change => Excuses(change, breach, evidence)).Tables;
        if (breach.Harm == Harm.Loss)
        {
            return breach with { Site = Breach.CauseOf(tables) };
        }

        // A larger number may be the ID of a user, but also an amount, so the report does not suggest to ignore such a table.
        bool hasLargeNumber = breach.Difference.Parts.SelectMany(row => NumbersOf(row, evidence.Expected))
            .Any(static cell => !Values.MayBeLabel(cell.New));
        string? acceptable = tables is [var only] && !hasLargeNumber ? only : null;
        return breach with { SharedCause = Breach.CauseOf(tables), AcceptableTable = acceptable };
    }

    protected override string Condition(Effect excused, Breach breach) =>
        breach.Harm == Harm.Loss ? $"{NamesOf(excused)} is a log that may lack a row" : $"{NamesOf(excused)} only records attempts";

    private static bool IsEntry(EffectPart change, Expectation expected)
    {
        // A lock or a payment is inserted too, but the request then deletes or updates it.
        if (!change.IsInsertion || expected.Alone.Calls.Any(call => TableNames.IsModified(change.Subject, call)))
        {
            return false;
        }

        return expected.IsWrittenByRefusals(change.Subject) || IsUnused(change.Subject, expected);
    }

    private static bool FitsTrial(EffectPart row, Breach breach, Evidence evidence)
    {
        if (evidence.Fault is not { } fault)
        {
            // If the second of two requests in sequence is refused, its row is no harmless log entry: it is what the refusal should
            // prevent.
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
        return HasWords(row) && !row.Cells.Any(cell => newTables.Contains(cell.Column?.References));
    }

    private static bool HasWords(EffectPart row) => row.Cells.Where(static cell => cell is { IsKey: false, IsTimestamp: false })
        .Where(static cell => Values.NumberOf(cell.New) is null && Values.TimeOf(cell.New) is null)
        .Any(static cell => !Guid.TryParse(cell.New, out _));

    private static bool IsUnused(string table, Expectation expected)
    {
        if (IsRead(table, expected))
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

        // In empty tables, all new rows get the key 1. POST /orders then returns that of the order.
        bool isNamedByRoute = expected.Plan.Route.Pattern?.Split('/') is [.., var noun] && TableNames.Matches(noun, table);
        bool isReturned = isNamedByRoute
            ? keys.Any(expected.Answers.Contains)
            : keys.Where(expected.Answers.Issues).Any(key => expected.Alone.Rows.Count(row => row.Key == key) == 1);
        return !isReferenced && !isReturned && !changes.Has(row => HasAmount(row, expected));
    }

    // A middleware may read its log in order to skip a repeated entry. After all other effects, that has no influence on them.
    private static bool IsRead(string table, Expectation expected)
    {
        IEnumerable<ObservedCall> beforeLogging = expected.Alone.Calls.Reverse()
            .SkipWhile(call => call.IsOfMiddleware && !MayHaveOtherEffect(call));
        return beforeLogging.Any(call => !call.Writes && TableNames.IsRead(table, call));

        bool MayHaveOtherEffect(ObservedCall call) => call is not { Owner: CallOwners.Request, Protocol.IsSql: true }
            || TableNames.WrittenBy(call).Any(name => !TableNames.Matches(name, table));
    }

    // Beside its words, an entry of a log has numbers too, such as the ID of a user. A number is an amount if it has a fraction or a sign,
    // or if the request also adds it to a balance, stores it elsewhere, or sends it to another service.
    private static bool HasAmount(EffectPart row, Expectation expected)
    {
        decimal[] numbers = [.. NumbersOf(row, expected).Select(static cell => Values.NumberOf(cell.New)!.Value)];
        if (!HasWords(row))
        {
            return numbers is not [];
        }

        Effect others = expected.Once.Where(part => part.Subject != row.Subject);
        HashSet<decimal?> usedElsewhere =
        [
            .. others.Parts.Select(static part => part.Growth is { } growth ? Math.Abs(growth) : (decimal?)null),
            .. others.Where(static part => !part.IsUpdate).Parts.SelectMany(static part => part.Cells)
                .Where(static cell => cell is { IsKey: false, Mask: Mask.None }).Select(static cell => Values.NumberOf(cell.New)),
        ];

        // The number 1 occurs everywhere by chance.
        return numbers.Any(number => number is { Scale: > 0 } or < 0 || (number > 1 && usedElsewhere.Contains(number)));
    }

    /// <summary>Returns the numbers of a row, except the status of the answer and the keys of the request's other rows.</summary>
    private static IEnumerable<Cell> NumbersOf(EffectPart row, Expectation expected)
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
            .Where(static cell => Values.NumberOf(cell.New) is not (null or 0));
    }
}
