using System.Globalization;
using SimGraph.Hosting.Requests.Rows;
using SimGraph.Simulation.Trace.Messages;
using SimGraph.Simulation.Viewer.Suites;

namespace SimGraph.Hosting.Requests.Effects;

/// <summary>Describes an effect in a part of a sentence. Only here are its values shortened, and its secrets hidden.</summary>
internal static class EffectText
{
    private const int PartsMax = 5;
    private const int CellsMax = 3;
    private const int ValueLengthMax = 24;
    private const int KeyEndLength = 8;
    private const int ContextLength = 10;
    private const int SecretLengthMin = 6;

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
    public static string Of(IEnumerable<Cell> cells, IReadOnlyList<Cell> others, bool hidesText = false) =>
        Listed(cells.OrderBy(cell => IsAmong(cell, others)).Select(cell => Describe(cell, others, hidesText)));

    /// <summary>Describes one place at which two effects differ.</summary>
    public static RowTable.Row RowOf(EffectPart place, Effect actual, Effect expected)
    {
        string name = place.IsUpdate || place.IsDeletion ? $"{place.Subject} {KeyOf(place.Row!)}".TrimEnd() : place.Subject;
        return new(name, place.IsUpdate ? place.Cells[0].Path : string.Empty, ChangeIn(actual, expected), ChangeIn(expected, actual));

        string ChangeIn(Effect effect, Effect other) => effect.At(place).ToArray() switch
        {
            [] when place.IsUpdate && effect.Has(one => one.IsDeletion && IsSameRow(one.Row!, place.Row!)) => "deleted",
            [] => place.IsUpdate ? "unchanged" : place.IsDeletion ? "kept" : "none",
            [{ IsUpdate: true } part] => ChangeOf(part.Cells[0], CellsAt(part, other), MentionsSecret(part)),
            [{ IsDeletion: true }] => "deleted",
            var parts => Of(new Effect(parts), other),
        };
    }

    private static bool IsSameRow(RowChange one, RowChange other) => (one.Table, one.Key) == (other.Table, other.Key);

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
        bool hidesText = MentionsSecret(part);
        if (part.Call is { } call)
        {
            string name = part.IsMessage ? $"a message to {MessageText.Line(call.Address ?? call.Name)}" : $"the call {part.Subject}";
            return name + Of(part.Cells.Where(cell => others is not [] && !IsAmong(cell, others)), others, hidesText);
        }

        if (part.IsInsertion)
        {
            bool IsShown(Cell cell) => cell.Mask == Mask.None || (others is not [] && !IsAmong(cell, others));
            return $"new {part.Subject}{Of(part.Cells.Where(IsShown), others, hidesText)}";
        }

        string row = $"{part.Subject} {KeyOf(part.Row!)}".TrimEnd();
        IEnumerable<string> updates = parts.OrderBy(one => parts.Length > CellsMax && other.Contains(one))
            .Select(one => Describe(one.Cells[0], CellsAt(one, other), hidesText));
        return part.IsDeletion ? $"{row} deleted" : parts is [_] ? $"{row} {updates.Single()}" : row + Listed(updates);
    }

    // In a table of settings, one value is the name of another.
    private static bool MentionsSecret(EffectPart part) =>
        Secrets.AreMentionedIn(part.Subject) || Secrets.AreMentionedIn(part.Row?.Key)
        || part.Cells.Any(static cell => Secrets.AreMentionedIn(cell.New));

    private static Cell[] CellsAt(EffectPart part, Effect other) => [.. other.At(part).Take(PartsMax).SelectMany(static one => one.Cells)];

    // The first digits of a GUID may be a time, which many rows share.
    private static string KeyOf(RowChange row) => row switch
    {
        _ when Secrets.AreMentionedIn(row.KeyName) => Secrets.Mask,
        { Key.Length: >= SecretLengthMin } when Secrets.AreMentionedIn(row.Table) => Secrets.Mask,
        { Key.Length: > ValueLengthMax } => $"…{MessageText.Line(row.Key[^KeyEndLength..])}",
        _ => MessageText.Line(row.Key),
    };

    private static string Describe(Cell cell, IReadOnlyList<Cell> others, bool hidesText) =>
        $"{cell.Path} {ChangeOf(cell, others, hidesText)}";

    private static string ChangeOf(Cell cell, IReadOnlyList<Cell> others, bool hidesText)
    {
        if (cell.New is not { } value)
        {
            return "cleared";
        }

        // The growth of a secret number reveals it only if it began at zero.
        bool isSecret = Secrets.AreMentionedIn(cell.Name) || (hidesText && value.Length >= SecretLengthMin);
        bool revealsSecret = isSecret && Values.NumberOf(cell.Old) == 0 && value.Length > CellsMax;
        if (Values.NumberOf(value) is not null && Values.GrowthOf(cell) is { } growth && !revealsSecret)
        {
            return isSecret
                ? string.Create(CultureInfo.InvariantCulture, $"{(growth < 0 ? null : "+")}{growth}")
                : $"{cell.Old} → {value}";
        }

        if (isSecret || cell.Compared == Masks.Apply(Mask.All, value))
        {
            return "set";
        }

        Cell? other = others.FirstOrDefault(one => one.Path == cell.Path && one.Compared != cell.Compared);
        return $"= {Excerpt(Secrets.Hide(cell.Compared!), Secrets.Hide(other?.Compared ?? string.Empty))}";
    }

    /// <summary>Shortens a value to the part in which it begins to differ from another.</summary>
    private static string Excerpt(string value, string other)
    {
        int start = value.AsSpan().CommonPrefixLength(other) - ContextLength;
        return value.Length <= ValueLengthMax || start <= 0 ? MessageText.Line(value, ValueLengthMax)
            : $"…{MessageText.Line(value[start..], ValueLengthMax)}";
    }
}
