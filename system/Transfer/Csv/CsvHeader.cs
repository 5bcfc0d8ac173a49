// The first row of a CSV file. Its cells are those of neo4j-admin: NAME:TYPE, NAME:ID(SPACE), :LABEL, :START_ID, :END_ID, :TYPE, :IGNORE. A
// plain file has only names; then the columns id, from, to and type are what they say, and everything else is a property of texts.

using SimGraph.Transfer.Cells;

namespace SimGraph.Transfer.Csv;

/// <summary>What the columns of a file are.</summary>
internal sealed class CsvHeader
{
    private CsvHeader(CsvColumn[] columns)
    {
        Columns = columns;
        IsExported = Array.Exists(columns, static column => column.Space == FormulaText.Space);
        HasEdges = Has(CsvRole.From) && Has(CsvRole.To);
        if (!HasEdges && (Has(CsvRole.From) || Has(CsvRole.To)))
        {
            throw new FormatException("the header has one end of edges only: they need :START_ID and :END_ID");
        }

        if (!HasEdges && Has(CsvRole.Type))
        {
            throw new FormatException("the header has :TYPE, but no :START_ID and :END_ID; nodes have :LABEL");
        }

        if (Array.Find(columns, column => column.Role is CsvRole.Id or CsvRole.Labels && HasEdges) is { } wrong)
        {
            throw new FormatException($"the header has edges, and a column for {(wrong.Role == CsvRole.Id ? "ids" : "labels")} of nodes");
        }

        foreach (CsvRole role in (CsvRole[])[CsvRole.Id, CsvRole.From, CsvRole.To, CsvRole.Type])
        {
            if (columns.Count(column => column.Role == role) > 1)
            {
                throw new FormatException($"the header has two columns of the kind {role}");
            }
        }
    }

    /// <summary>The columns in order.</summary>
    public CsvColumn[] Columns { get; }

    /// <summary>Whether the rows are edges; otherwise they are nodes.</summary>
    public bool HasEdges { get; }

    /// <summary>Whether an export wrote the file, so that texts which look like formulas are marked.</summary>
    public bool IsExported { get; }

    /// <summary>Understands the cells of the first row.</summary>
    /// <exception cref="FormatException">What is wrong with them.</exception>
    public static CsvHeader Of(string[] cells)
    {
        bool isExported = Array.Exists(cells, static cell => cell.EndsWith($"({FormulaText.Space})", StringComparison.Ordinal));
        if (!isExported && Array.Exists(cells, static cell => cell.Contains('\0', StringComparison.Ordinal)))
        {
            throw new FormatException("the header has NUL characters, as in UTF-16 without a byte order mark: save the file as UTF-8");
        }

        CsvColumn[] columns = [.. cells.Select(cell => Column(isExported ? FormulaText.Read(cell) : cell.Trim()))];
        if (Array.TrueForAll(columns, static column => column.Role is CsvRole.Property or CsvRole.Unnamed))
        {
            bool hasEnds = Array.Exists(columns, static column => Is(column, "from"))
                && Array.Exists(columns, static column => Is(column, "to"));
            columns = [.. columns.Select(column => Plain(column, hasEnds))];
        }

        return new CsvHeader(columns);
    }

    private static CsvColumn Plain(CsvColumn column, bool hasEnds) => (hasEnds, column.Key.ToUpperInvariant()) switch
    {
        (false, "ID") => column with { Role = CsvRole.Id },
        (true, "FROM") => column with { Role = CsvRole.From, Key = string.Empty },
        (true, "TO") => column with { Role = CsvRole.To, Key = string.Empty },
        (true, "TYPE") => column with { Role = CsvRole.Type, Key = string.Empty },
        _ => column,
    };

    private static bool Is(CsvColumn column, string name) => string.Equals(column.Key, name, StringComparison.OrdinalIgnoreCase);

    private static CsvColumn Column(string cell)
    {
        int space = cell.EndsWith(')') ? cell.LastIndexOf('(') : -1;
        string name = space < 0 ? cell : cell[..space];
        int colon = name.LastIndexOf(':');
        if (colon < 0)
        {
            // A spreadsheet may have empty columns; their cells must be empty too.
            return new CsvColumn(cell.Length == 0 ? CsvRole.Unnamed : CsvRole.Property, cell);
        }

        string key = name[..colon];
        string kind = name[(colon + 1)..];
        CsvRole role = kind.ToUpperInvariant() switch
        {
            "ID" => CsvRole.Id,
            "LABEL" => CsvRole.Labels,
            "START_ID" => CsvRole.From,
            "END_ID" => CsvRole.To,
            "TYPE" => CsvRole.Type,
            "IGNORE" => CsvRole.Ignored,
            _ => CsvRole.Property,
        };
        if (role != CsvRole.Property)
        {
            return new CsvColumn(role, role == CsvRole.Id ? key : string.Empty, space < 0 ? string.Empty : cell[(space + 1)..^1]);
        }

        return key.Length == 0
            ? throw new FormatException($"column '{cell}' has no name")
            : new CsvColumn(role, key, Kind: CellKinds.Of(cell, space < 0 ? kind : cell[(colon + 1)..]));
    }

    private bool Has(CsvRole role) => Array.Exists(Columns, column => column.Role == role);
}
