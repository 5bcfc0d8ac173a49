using System.Diagnostics;
using System.Net;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Comparison;
using SimGraph.Rules.Effects;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Rows;

namespace SimGraph.Rules.Requests;

/// <summary>
/// Two concurrent duplicates of a request both succeed, although a sequence refuses the second, and each gains something that the rows do
/// not show. For example, two requests present one refresh token, and each gets a new session. Or both reset a password with a code that is
/// valid once.
/// </summary>
/// <remarks>If they gain nothing of that kind, <see cref="UnhandledConflict"/> warns.</remarks>
internal sealed class DoubleUse : RequestRule
{
    public override string Name => "double-use";

    public override string Claim => "What is valid once gives a result to only one client.";

    public override string Assumption => "What a sequence accepts only once must not serve two clients, even at the same moment.";

    public override string Predicate => "accepts a single-use token twice";

    public override string Repair => "Mark it as used with a conditional UPDATE or DELETE, and continue only if that has changed a row.";

    public override string FamilyOf(Evidence evidence) => "overlap-status";

    public override Breach? Check(Evidence evidence)
    {
        if (evidence.Overlap is not { Difference.IsEmpty: true, IsPair: false, AcceptsTooMany: true })
        {
            return null;
        }

        return GrantsValueToEach(evidence) || SpendsCredential(evidence) ? new Breach() : null;
    }

    private static bool GrantsValueToEach(Evidence evidence)
    {
        AnswerReader answers = evidence.Expected.Answers;
        RequestOutcome both = evidence.Trial.First;

        // A value that a refusal has too, such as the ID of a trace, grants nothing.
        HashSet<string> alsoInRefusal =
        [
            .. from pair in answers.Pair(both.Answer, evidence.Expected.Orders[0].Second!.Answer)
               where pair.Second.New?.Length == pair.First.New?.Length
               select pair.First.Path,
        ];
        return answers.Pair(both.Answer, both.OtherAnswer)
            .Where(static pair => pair.First.New != pair.Second.New)
            .Where(pair => !IsVersionOfRow(pair.First, evidence) && !IsVersionOfRow(pair.Second, evidence))
            .Select(static pair => pair.First)
            .Where(AnswerReader.IsIssued)
            .Where(member => !alsoInRefusal.Contains(member.Path))
            .Any(static member => MayGrantAccess(member.New!));
    }

    // An ETag replaces the old one in its row, and so does a rotated refresh token. But no row is found by an ETag, and an outdated one
    // is a conflict, not a failed sign-in.
    private static bool IsVersionOfRow(Cell member, Evidence evidence)
    {
        Expectation expected = evidence.Expected;
        if ((HttpStatusCode)expected.Orders[0].Second!.Status is not (HttpStatusCode.Conflict or HttpStatusCode.PreconditionFailed))
        {
            return false;
        }

        ObservedCall[] reads = [.. expected.Alone.Calls.Where(static call => !call.Writes)];
        return evidence.Committed.Where(static part => part.IsUpdate).Parts.Select(static part => part.Cells[0])
            .Where(cell => cell.Old is not null && cell.New == member.New?.Trim('"'))
            .Any(cell => !reads.Any(read => TableNames.IsCompared(cell.Name, read)));
    }

    // A generated number is a key or a duration, a text with spaces is a message, and the W3C's form is that of a trace.
    private static bool MayGrantAccess(string value)
    {
        bool isTraceId = ActivityContext.TryParse(value, traceState: null, out _);
        return !isTraceId && Values.NumberOf(value) is null && !value.Any(char.IsWhiteSpace);
    }

    // A request without a user looks up a row by a code, only marks or deletes it, and changes other data. That row is its permission.
    private static bool SpendsCredential(Evidence evidence)
    {
        Expectation expected = evidence.Expected;
        ObservedCall? lookup = expected.Alone.Calls.Where(static call => call.Owner == CallOwners.Request)
            .FirstOrDefault(TableNames.ReadsTable);
        if (lookup is null || expected is not { Alone.IsAnonymous: true, Plan.IsDeletion: false })
        {
            return false;
        }

        Effect spent = evidence.Once.Where(part => TableNames.Matches(TableNames.ReadBy(lookup).First(), part.Subject));
        bool changesOtherData = evidence.Once.Without(spent).Has(static part => part.IsUpdate);
        return changesOtherData && spent.HasOnly(change => IsMark(change, lookup)) && IsFoundByCode(spent.Parts[0].Row!, lookup);
    }

    private static bool IsMark(EffectPart change, ObservedCall lookup)
    {
        if (!change.IsUpdate)
        {
            return change.IsDeletion;
        }

        // A flag, the time of the use, or a state that the lookup asks for, as in WHERE code = ? AND state = 'open'.
        Cell cell = change.Cells[0];
        bool isTime = cell.IsTimestamp || Values.TimeOf(cell.New) is not null;
        return Values.IsFlag(cell.New) || isTime || TableNames.IsCompared(cell.Name, lookup);
    }

    private static bool IsFoundByCode(RowChange row, ObservedCall lookup)
    {
        // A request may spend its code by clearing it.
        ColumnChange[] compared = [.. row.Columns.Concat(row.Unchanged).Where(column => TableNames.IsCompared(column.Name, lookup))];
        bool hasKey = compared.Any(static column => column.IsKey);
        return compared.Where(static column => !column.IsKey).Any(column => MayBeCode(column.Old ?? string.Empty, hasKey));
    }

    // An address, a slug or a small number identifies a row too, but others know it.
    private static bool MayBeCode(string value, bool isBesideKey)
    {
        const int LengthMin = 6, RandomLengthMin = 16, CapitalsMin = 3;
        if (value.Length < LengthMin || value.AsSpan().ContainsAny('@', ' '))
        {
            return false;
        }

        if (value.Any(char.IsDigit))
        {
            return true;
        }

        // About half of the letters of a random code are capitals. A name such as NewYork or PasswordResetRequested has fewer.
        int capitals = value.Count(char.IsUpper);
        if (value.Any(char.IsLower))
        {
            return capitals >= Math.Max(CapitalsMin, value.Length / 4);
        }

        // Beside a key, a word in capitals is only a filter, as in WHERE id = 7 AND kind = 'INVITATION'.
        return isBesideKey ? capitals == value.Length && capitals >= RandomLengthMin : capitals > 0;
    }
}
