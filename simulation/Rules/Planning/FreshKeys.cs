using SimGraph.Rules.Calls;
using SimGraph.Rules.Comparison;
using SimGraph.Rules.Effects;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Rows;

namespace SimGraph.Rules.Planning;

/// <summary>Guesses the values by which an application recognizes a copy of a request, such as the address of a sign-up.</summary>
internal static class FreshKeys
{
    private const int SingleGuesses = 3;

    /// <summary>Returns sets of places, the likeliest first; none if a plain copy inserts its own rows.</summary>
    public static List<string[]> Guess(RequestMessage request, Expectation expected)
    {
        if (!expected.Once.Has(static part => part.IsInsertion) || InsertsAgain(expected.Twice, expected))
        {
            return [];
        }

        // A number or a part of the path more often names a parent, which the copies must share in order to compete.
        (string Place, bool IsText)[] keys =
        [
            .. from value in RequestValues.Of(request)
               let columns = ColumnsWith(value.Value, expected.Alone)
               let isHeader = value.Place.StartsWith("header", StringComparison.Ordinal)
               where isHeader || columns is not []
               let isLookedUp = columns.Any(column => expected.Alone.Calls.Any(call => TableNames.IsCompared(column.Name, call)))
               let isText = Values.NumberOf(value.Value) is null
               orderby !isHeader, columns.All(static column => column.IsKey), !isLookedUp,
               value.Place.StartsWith("path", StringComparison.Ordinal), !isText
               select (value.Place, isText && (isHeader || columns.Any(static column => !column.IsKey))),
        ];
        List<string[]> guesses = [.. keys.Take(SingleGuesses).Select(static key => new[] { key.Place })];
        string[] texts = [.. keys.Where(static key => key.IsText).Select(static key => key.Place)];
        return texts.Length > 1 ? [.. guesses, texts] : guesses;
    }

    /// <summary>Whether the effect of two requests has a second row for each that one request inserts.</summary>
    public static bool InsertsAgain(Effect both, Expectation expected) =>
        expected.Once.Where(static part => part.IsInsertion).HasOnly(row => both.At(row).Count() > expected.Once.At(row).Count());

    /// <summary>Returns the columns of new rows that store a value.</summary>
    public static ColumnChange[] ColumnsWith(string value, RequestOutcome outcome) =>
    [
        .. outcome.Rows.Where(static row => row.Kind == RowChangeKind.Inserted).SelectMany(static row => row.Columns)
            .Where(column => !column.IsSerial && value is not [] && value.Equals(column.New, StringComparison.OrdinalIgnoreCase)),
    ];
}
