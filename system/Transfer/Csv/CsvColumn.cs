using System.Text.RegularExpressions;
using SimGraph.Transfer.Cells;

namespace SimGraph.Transfer.Csv;

/// <summary>A column of a CSV file.</summary>
/// <param name="Role">The meaning of its cells.</param>
/// <param name="Key">The property that receives its cells; empty if there is none.</param>
/// <param name="Space">The id space; empty for the unnamed space.</param>
/// <param name="Kind">The format of its values.</param>
internal sealed partial record CsvColumn(CsvRole Role, string Key, string Space = "", CellKind Kind = CellKind.Text)
{
    /// <summary>The maximum number of header cells that the options of one column may span.</summary>
    private const int OptionsMax = 8;

    /// <summary>Whether the header names the type of the property.</summary>
    public bool IsTyped { get; init; }

    /// <summary>The name in the header, which stays if a dialect gives the column a role and no key.</summary>
    public string Name { get; } = Key;

    /// <summary>The label that the option <c>label</c> gives to every node.</summary>
    public string? Label { get; init; }

    /// <summary>The default zone for times without one.</summary>
    public string Zone { get; init; } = CellTime.Utc;

    /// <summary>Describes options that have no effect, because the values that they describe are imported as text.</summary>
    public string? IgnoredOptions { get; init; }

    /// <summary>Parses a header cell of an export, where a property may have any name and always ends with its type.</summary>
    /// <exception cref="FormatException">The type is unknown.</exception>
    public static CsvColumn OfExport(string cell) => cell.LastIndexOf(':') is > 0 and int colon && !cell.EndsWith('}')
        && !RoleName().IsMatch(cell.AsSpan(colon))
            ? new CsvColumn(CsvRole.Property, cell[..colon], Kind: CellKinds.Of(cell, cell[(colon + 1)..]))
            : Of(cell);

    /// <summary>Parses a header cell: <c>NAME:TYPE{OPTIONS}</c> or <c>NAME:ROLE(SPACE){OPTIONS}</c>.</summary>
    /// <exception cref="FormatException">The type or an option is unknown.</exception>
    public static CsvColumn Of(string cell)
    {
        int brace = cell.EndsWith('}') ? cell.LastIndexOf('{') : -1;
        if (brace < 0 || !cell.AsSpan(0, brace).Contains(':'))
        {
            return WithoutOptions(cell);
        }

        CsvColumn column = WithoutOptions(cell[..brace].TrimEnd());
        foreach (string option in cell[(brace + 1)..^1].Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries))
        {
            string[] parts = option.Split(':', 2, StringSplitOptions.TrimEntries);
            string value = parts[^1].Trim('\'', '"');
            column = (parts.Length == 2 ? parts[0].ToUpperInvariant() : null, column.Role) switch
            {
                ("LABEL", CsvRole.Id) => column with { Label = value },
                ("ID-TYPE", CsvRole.Id or CsvRole.From or CsvRole.To) => column with { Kind = CellKinds.Of(cell, value) },
                ("TIMEZONE", _) when column.Kind == CellKind.Time => column with { Zone = value },
                ("TIMEZONE" or "CRS", CsvRole.Property) => column with { IgnoredOptions = $"options of column '{cell}'" },
                _ => throw new FormatException(
                    $"column '{cell}': the option '{option}' does not apply; ids have label and id-type, times timezone, and points crs"),
            };
        }

        return column;
    }

    /// <summary>Rejoins header cells that were split at a comma between two options.</summary>
    public static string[] JoinOptions(string[] cells)
    {
        List<string> joined = [];
        for (int i = 0; i < cells.Length; i++)
        {
            int last = OpenOptions().IsMatch(cells[i])
                ? Array.FindIndex(cells, i, Math.Min(OptionsMax, cells.Length - i), static cell => cell.EndsWith('}'))
                : -1;
            joined.Add(last < 0 ? cells[i] : string.Join(',', cells[i..(last + 1)]));
            i = Math.Max(i, last);
        }

        return [.. joined];
    }

    private static CsvColumn WithoutOptions(string cell)
    {
        if (RoleName().Match(cell) is { Success: true } match)
        {
            CsvRole role = match.Groups["role"].Value.ToUpperInvariant() switch
            {
                "ID" => CsvRole.Id,
                "LABEL" => CsvRole.Labels,
                "START_ID" => CsvRole.From,
                "END_ID" => CsvRole.To,
                "TYPE" => CsvRole.Type,
                _ => CsvRole.Ignored,
            };
            CellKind kind = match.Groups["type"] is { Success: true } type ? CellKinds.Of(cell, type.Value) : CellKind.Text;
            return new CsvColumn(role, role == CsvRole.Id ? cell[..match.Index] : string.Empty, match.Groups["space"].Value, kind);
        }

        // Gremlin has "(single)" or "(set)" after a type. In other parentheses at the end, a colon is part of the name.
        string typed = Cardinality().Replace(cell, string.Empty);
        int colon = (typed.EndsWith(')') && typed.LastIndexOf('(') is >= 0 and int open ? typed[..open] : typed).LastIndexOf(':');
        if (colon < 0 || (colon > 0 && typed[colon - 1] == '\\'))
        {
            // A spreadsheet may have empty columns; their cells must be empty too.
            return new CsvColumn(cell.Length == 0 ? CsvRole.Unnamed : CsvRole.Property, Unescaped(cell));
        }

        return colon == 0
            ? throw new FormatException($"column '{cell}' has no name")
            : new CsvColumn(CsvRole.Property, Unescaped(typed[..colon]), Kind: CellKinds.Of(cell, typed[(colon + 1)..])) { IsTyped = true };
    }

    private static string Unescaped(string name) => name.Replace("\\:", ":", StringComparison.Ordinal);

    [GeneratedRegex(
        @"(:(?<role>(?i:ID|LABEL|START_ID|END_ID|TYPE|IGNORE))(\((?<space>[^()]*)\))?"
            + @"|:(?<role>ID|START_ID|END_ID)(\((?<space>[^()]*)\))?:(?<type>[a-zA-Z]+))\z",
        RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture)]
    private static partial Regex RoleName();

    [GeneratedRegex(@"(?<=:[a-z]{1,16})\((single|set)\)(?=(\[\])?\z)", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Cardinality();

    [GeneratedRegex(@"\{ *(label|id-type|timezone|crs) *:[^{}]*\z", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex OpenOptions();
}
