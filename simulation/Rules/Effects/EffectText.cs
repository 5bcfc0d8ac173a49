using SimGraph.Rules.Calls;
using SimGraph.Rules.Rows;
using SimGraph.Simulation.Trace.Messages;
using SimGraph.Simulation.Viewer.Suites;

namespace SimGraph.Rules.Effects;

/// <summary>Describes an effect in a part of a sentence. Only here and in <see cref="CellText"/> are secrets hidden.</summary>
internal static class EffectText
{
    private const int PartsMax = 5;
    private const int CellsMax = 3;
    private const int KeyEndLength = 8;
    private const string Arrow = " → ";

    /// <param name="effect">The effect.</param>
    /// <param name="other">What it is compared with. Where text is omitted, the differences remain.</param>
    public static string Of(Effect effect, Effect other)
    {
        Effect difference = effect.DifferenceTo(other);
        string[] texts =
        [
            .. effect.Parts.OrderBy(part => effect.Parts.Count > PartsMax && !difference.At(part).Any())
                .GroupBy(static part => (object?)part.Row ?? part, ReferenceEqualityComparer.Instance)
                .CountBy(row => Describe([.. row], other))
                .Select(static one => one.Value > 1 ? $"{one.Value} × {one.Key}" : one.Key),
        ];
        string? rest = texts.Length > PartsMax ? $" and {texts.Length - PartsMax} more" : null;
        return texts is [] ? "nothing" : string.Join(", ", texts.Take(PartsMax)) + rest;
    }

    /// <summary>Lists cells in parentheses, after a space. Those that differ from the others come first.</summary>
    public static string Of(IEnumerable<Cell> cells, IReadOnlyList<Cell> others, SecretScope secrecy = SecretScope.None) =>
        Listed(cells.OrderBy(cell => IsAmong(cell, others)).Select(cell => $"{cell.Path} {new CellText(cell, others, secrecy).Value()}"));

    /// <summary>Describes one place at which two effects differ.</summary>
    public static RowTable.Row RowOf(EffectPart place, Effect actual, Effect expected)
    {
        (int count, int usual) = (actual.At(place).Count(), expected.At(place).Count());
        if (count > 0 && usual > 0 && actual.At(place).Concat(expected.At(place)).All(part => part.Value == place.Value))
        {
            // Only the number of copies differs.
            return new(Describe([place], Effect.None), string.Empty, MessageText.Count(count, "time"), MessageText.Count(usual, "time"));
        }

        string name = place.IsUpdate || place.IsDeletion ? NameOf(place.Row!) : place.Subject;
        return new(name, place.IsUpdate ? place.Cells[0].Path : string.Empty, ChangeIn(actual, expected), ChangeIn(expected, actual));

        string ChangeIn(Effect effect, Effect other) => effect.At(place).ToArray() switch
        {
            [] when place.IsUpdate && effect.Has(one => one.IsDeletion && one.Row!.IsOfSameRow(place.Row!)) => "deleted",
            [] => place.IsUpdate ? "unchanged" : place.IsDeletion ? "kept" : "none",
            [{ IsUpdate: true } part] => UpdateOf(part, other),
            [{ IsDeletion: true }] => "deleted",
            var parts => Of(new Effect(parts), other),
        };
    }

    /// <summary>Describes a place at which two effects differ. The second phrase has only what differs, such as a number.</summary>
    public static (string Actual, string Expected) Contrast(EffectPart place, Effect actual, Effect expected)
    {
        (int count, int usual) = (actual.At(place).Count(), expected.At(place).Count());
        bool isCounted = place.IsInsertion || place.IsCall;
        if (isCounted && count != usual)
        {
            return (Counted(place, count), $"{usual}");
        }

        if (isCounted && ContrastCopies(place, actual, expected) is { } copies)
        {
            return copies;
        }

        RowTable.Row row = RowOf(place, actual.Without(expected), expected.Without(actual));
        bool sharesOldValue = row.Actual.Split(Arrow)[0] == row.Expected.Split(Arrow)[0];
        return isCounted ? (row.Actual, row.Expected)
            : ($"{$"{row.Name} {row.Column}".TrimEnd()} {row.Actual}", sharesOldValue ? row.Expected.Split(Arrow, 2)[^1] : row.Expected);
    }

    private static string Counted(EffectPart place, int count) => place.IsInsertion
        ? $"{MessageText.Count(count, "new row")} in {place.Subject}" : $"{count} × {Describe([place], Effect.None)}";

    // The totals are equal, but copies of the right rows stand in place of other rows.
    private static (string Actual, string Expected)? ContrastCopies(EffectPart place, Effect actual, Effect expected)
    {
        var copies = new Effect(actual.Without(expected).At(place).Where(expected.Contains));
        if (copies.Parts is not [var first, ..])
        {
            return null;
        }

        Cell[] missing = CellsAt(place, expected.Without(actual));
        IEnumerable<Cell> telling = first.Cells.Where(cell => !IsAmong(cell, missing) && copies.HasOnly(one => IsAmong(cell, one.Cells)));
        int usual = expected.At(place).Count(copies.Contains);
        return (Counted(place, actual.At(place).Count(copies.Contains)) + Of(telling, missing, SecrecyOf(first)),
            $"{usual}, and {expected.At(place).Count() - usual} with other values");
    }

    private static bool IsAmong(Cell cell, IReadOnlyList<Cell> others) =>
        others.Any(other => other.Path == cell.Path && other.Compared == cell.Compared);

    private static string Listed(IEnumerable<string> texts)
    {
        string[] first = [.. texts.Take(CellsMax + 1).Select(static (text, index) => index < CellsMax ? text : "...")];
        return first is [] ? string.Empty : $" ({string.Join(", ", first)})";
    }

    /// <summary>Describes a call, or the parts of one row.</summary>
    private static string Describe(EffectPart[] parts, Effect other)
    {
        EffectPart part = parts[0];
        Cell[] others = CellsAt(part, other);
        SecretScope secrecy = SecrecyOf(part);
        if (part.Call is { } call)
        {
            string name = part.IsMessage ? $"a message to {MessageText.Line(call.Address ?? call.Name)}" : $"the call {part.Subject}";
            IEnumerable<Cell> unnamed = part.Cells.Where(cell => !part.IsMessage || cell.Name != "address");
            return name + Of(unnamed.Where(cell => others is not [] && !IsAmong(cell, others)), others, secrecy);
        }

        if (part.IsInsertion)
        {
            bool IsShown(Cell cell) => cell.Mask == Mask.None || (others is not [] && !IsAmong(cell, others));
            return $"new {part.Subject}{Of(part.Cells.Where(IsShown), others, secrecy)}";
        }

        string row = NameOf(part.Row!);
        IEnumerable<string> updates = parts.OrderBy(one => parts.Length > CellsMax && other.Contains(one))
            .Select(one => $"{one.Cells[0].Path} {UpdateOf(one, other)}");
        if (part.IsDeletion)
        {
            // Without its value, a removed list element would look like a deleted key.
            IEnumerable<Cell> values = part.Cells.Where(cell => part.Row!.Life is not null && cell.Name != part.Row.KeyName);
            return $"{row}{Of(values, others, secrecy)} deleted";
        }

        return parts is [_] ? $"{row} {updates.Single()}" : row + Listed(updates);
    }

    private static string UpdateOf(EffectPart part, Effect other) =>
        new CellText(part.Cells[0], CellsAt(part, other), SecrecyOf(part)).Update();

    private static SecretScope SecrecyOf(EffectPart part)
    {
        if (Secrets.AreMentionedIn(part.Subject) || Secrets.AreMentionedIn(part.Row?.Key))
        {
            return SecretScope.Row;
        }

        IEnumerable<(string, string?)> values = part.Row is { } row
            ? row.Columns.SelectMany(static column => new[] { (column.Name, column.Old), (column.Name, column.New) })
            : part.Cells.Select(static cell => (cell.Name, cell.New));
        return (SecretScope)Math.Max((int)SecretColumns.ScopeOf(values), (int)(part.Row?.Secrecy ?? SecretScope.None));
    }

    private static Cell[] CellsAt(EffectPart part, Effect other) => [.. other.At(part).Take(PartsMax).SelectMany(static one => one.Cells)];

    // The row 7 of the pattern cart:* is known to the user as cart:7. A slash adds a database or a member.
    private static string NameOf(RowChange row)
    {
        bool isWholeKey = row.Life is not null && !row.Key.Contains('/', StringComparison.Ordinal);
        return isWholeKey && row.Table.Split('*') is [var start, var end]
            ? Secrets.Hide(start + KeyOf(row) + end) : $"{row.Table} {KeyOf(row)}".TrimEnd();
    }

    // The first digits of a GUID may be a time, which many rows share.
    private static string KeyOf(RowChange row) => row switch
    {
        _ when Secrets.AreMentionedIn(row.KeyName) => Secrets.Mask,
        { Key.Length: >= CellText.SecretLengthMin } when Secrets.AreMentionedIn(row.Table) => Secrets.Mask,
        { Key.Length: > CellText.LengthMax } => $"…{MessageText.Line(row.Key[^KeyEndLength..])}",
        _ => MessageText.Line(row.Key),
    };
}
