namespace SimGraph.Transfer.Csv;

/// <summary>
/// Recognizes the totals row below a spreadsheet table. This is a heuristic, so such a row is refused rather than skipped.
/// </summary>
internal static class TotalRow
{
    /// <summary>Whether the current row has a title such as "Total", and after it only numbers, in any notation.</summary>
    public static bool Matches(CsvRows rows)
    {
        int first = 0;
        while (first < rows.Count - 1 && rows[first].Length == 0)
        {
            first++;
        }

        if (rows[first].Trim(' ', ':').ToUpperInvariant()
            is not ("TOTAL" or "TOTALS" or "GRAND TOTAL" or "SUM" or "SUMME" or "GESAMT" or "ERGEBNIS" or "TOTALE" or "TOTAAL"))
        {
            return false;
        }

        string rest = string.Concat(Enumerable.Range(first + 1, rows.Count - first - 1).Select(i => rows[i]));
        return rest.Any(char.IsDigit) && !rest.Any(char.IsLetter);
    }
}
