using System.Globalization;
using SimGraph.Hosting.Model.Rows;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Hosting.Model.Judging;

/// <summary>Describes an effect in a part of a sentence.</summary>
internal static class EffectText
{
    private const int PartsMax = 5;
    private const int ColumnsMax = 3;
    private const int ValueLengthMax = 24;
    private const int KeyEndLength = 8;

    /// <param name="effect">The effect.</param>
    /// <param name="other">What it is compared with. Where text is omitted, the differences remain.</param>
    public static string Of(Effect effect, Effect other)
    {
        var differing = effect.DifferenceTo(other).Parts.Select(static part => part.Place).ToHashSet();
        ILookup<string, ColumnChange> others =
            other.Parts.SelectMany(static part => part.Columns, static (part, column) => (part.Place, column))
                .ToLookup(static cell => cell.Place, static cell => cell.column);
        string[] texts = [.. effect.Parts.OrderBy(part => effect.Parts.Count > PartsMax && !differing.Contains(part.Place))
            .GroupBy(static part => (object?)part.Row ?? part, ReferenceEqualityComparer.Instance)
            .CountBy(row => Describe([.. row], others[row.First().Place]))
            .Select(static one => one.Value > 1 ? $"{one.Value} × {one.Key}" : one.Key)];
        string? rest = texts.Length > PartsMax ? $" and {texts.Length - PartsMax} more" : null;
        return texts is [] ? "nothing" : string.Join(", ", texts.Take(PartsMax)) + rest;
    }

    /// <summary>Describes a call, or the parts of one row.</summary>
    private static string Describe(EffectPart[] parts, IEnumerable<ColumnChange> others)
    {
        EffectPart part = parts[0];
        if (part.Row is not { } row)
        {
            return part.IsMessage ? $"a message to {part.Place[EffectPart.Publish.Length..]}" : $"the call {part.Place}";
        }

        if (part.IsInsertion)
        {
            string[] values = [.. part.Columns.Where(static column => column.New is not null).OrderBy(others.Contains).Select(Describe)];
            string? rest = values.Length > ColumnsMax ? ", ..." : null;
            return $"new {row.Table}" + (values is [] ? null : $" ({string.Join(", ", values.Take(ColumnsMax))}{rest})");
        }

        // The first digits of a GUID may be a time, which many rows share.
        string name = $"{row.Table} {(row.Key.Length > ValueLengthMax ? $"…{row.Key[^KeyEndLength..]}" : row.Key)}".TrimEnd();
        return parts is [_] ? $"{name} {Describe(part)}" : $"{name} ({string.Join(", ", parts.Select(Describe))})";
    }

    private static string Describe(EffectPart part) => part switch
    {
        { Columns: [var column], Growth: { } growth } =>
            string.Create(CultureInfo.InvariantCulture, $"{column.Name} {(growth < 0 ? null : "+")}{growth}"),
        { Columns: [var column], Value: Conventions.AnyValue } => $"{column.Name} set",
        { Columns: [var column] } => Describe(column),
        _ => "deleted",
    };

    // Every output hides the text after the name of a secret and an equals sign.
    private static string Describe(ColumnChange column) => column.New switch
    {
        null => $"{column.Name} cleared",
        _ when Secrets.AreMentionedIn(column.Name) => $"{column.Name} set",
        var value => $"{column.Name} = {MessageText.Line(value, ValueLengthMax)}",
    };
}
