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

    /// <param name="effect">The effect.</param>
    /// <param name="other">What it is compared with. Where text is omitted, the differences remain.</param>
    public static string Of(Effect effect, Effect other)
    {
        var differing = effect.DifferenceTo(other).Parts.Select(static part => part.Place).ToHashSet();
        ILookup<string, ColumnChange> others =
            other.Parts.SelectMany(static part => part.Columns, static (part, column) => (part.Place, column))
                .ToLookup(static cell => cell.Place, static cell => cell.column);
        string[] texts = [.. effect.Parts.OrderBy(part => effect.Parts.Count > PartsMax && !differing.Contains(part.Place))
            .CountBy(part => Describe(part, others[part.Place]))
            .Select(static one => one.Value > 1 ? $"{one.Value} × {one.Key}" : one.Key)];
        string? rest = texts.Length > PartsMax ? $" and {texts.Length - PartsMax} more" : null;
        return texts is [] ? "nothing" : string.Join(", ", texts.Take(PartsMax)) + rest;
    }

    private static string Describe(EffectPart part, IEnumerable<ColumnChange> others)
    {
        if (part.Row is not { } row)
        {
            return $"the call {part.Place}";
        }

        if (part.IsInsertion)
        {
            string[] values = [.. part.Columns.Where(static column => column.New is not null).OrderBy(others.Contains).Select(Describe)];
            string? rest = values.Length > ColumnsMax ? ", ..." : null;
            return $"new {row.Table}" + (values is [] ? null : $" ({string.Join(", ", values.Take(ColumnsMax))}{rest})");
        }

        string name = $"{row.Table} {MessageText.Line(row.Key, ValueLengthMax)}".TrimEnd();
        return part switch
        {
            { Columns: [var column], Growth: { } growth } =>
                string.Create(CultureInfo.InvariantCulture, $"{name} {column.Name} {(growth < 0 ? null : "+")}{growth}"),
            { Columns: [var column], Value: Conventions.AnyValue } => $"{name} {column.Name} set",
            { Columns: [var column] } => $"{name} {Describe(column)}",
            _ => $"{name} deleted",
        };
    }

    // Every output hides the text after the name of a secret and an equals sign.
    private static string Describe(ColumnChange column) => column.New switch
    {
        null => $"{column.Name} cleared",
        _ when Secrets.AreMentionedIn(column.Name) => $"{column.Name} set",
        var value => $"{column.Name} = {MessageText.Line(value, ValueLengthMax)}",
    };
}
