using SimGraph.Transfer.Cells;

namespace SimGraph.Transfer.Csv;

/// <summary>Finds the roles of columns by their names, in the conventions of other programs.</summary>
internal static class CsvDialects
{
    private static readonly (string From, string To)[] EndNames =
    [
        .. from ends in ((string From, string To)[])[("FROM", "TO"), ("SOURCE", "TARGET"), ("SOURCE", "DESTINATION"), ("SRC", "DST"),
               ("SRC", "DEST"), ("START", "END")]
           from suffix in (string[])["", "ID", "NODE", "NODEID", "NID", "VERTEX"]
           where ends.From != "START" || suffix.Length > 0
           select (ends.From + suffix, ends.To + suffix),
        ("NODE1", "NODE2"), ("ID1", "ID2"), ("NUMERICID1", "NUMERICID2"),
    ];

    /// <summary>Parses a header that was not written by a SimGraph export.</summary>
    /// <exception cref="FormatException">A cell is invalid.</exception>
    public static (CsvDialect Dialect, CsvColumn[] Columns) Read(string[] cells)
    {
        bool Has(string name) => Array.Exists(cells, cell => NameOf(cell) == name);
        if ((Has("_id") && Has("_labels")) || (Has("_start") && Has("_end")))
        {
            return (CsvDialect.Apoc, [.. cells.Select(Apoc)]);
        }

        if (Has("~id") || Has("~from") || Has("~to"))
        {
            bool hasEdges = Has("~from") || Has("~to");
            string idKey = Has("id") ? "~id" : "id";
            return (CsvDialect.Gremlin, [.. cells.Select(cell => Gremlin(cell, hasEdges, idKey))]);
        }

        CsvColumn[] columns = [.. cells.Select(CsvColumn.Of)];
        return Array.TrueForAll(columns, static column => column.Role is CsvRole.Property or CsvRole.Unnamed or CsvRole.Ignored)
            ? Plain(columns)
            : (CsvDialect.Standard, columns);
    }

    /// <summary>Whether the first two column names denote the ends of an edge.</summary>
    public static bool BeginsWithEnds(IReadOnlyList<string> names) =>
        names.Count >= 2 && EndNames.Contains((Normalized(names[0]), Normalized(names[1])));

    private static string NameOf(string cell) => cell.IndexOf(':', StringComparison.Ordinal) is > 0 and int colon ? cell[..colon] : cell;

    private static string Normalized(string name) => string.Concat(name.Where(char.IsLetterOrDigit)).ToUpperInvariant();

    private static CsvColumn Apoc(string cell) => NameOf(cell) switch
    {
        "_id" => new CsvColumn(CsvRole.Id, "_id"),
        "_labels" => new CsvColumn(CsvRole.Labels, string.Empty),
        "_start" => new CsvColumn(CsvRole.From, string.Empty),
        "_end" => new CsvColumn(CsvRole.To, string.Empty),
        "_type" => new CsvColumn(CsvRole.Type, string.Empty),
        _ => CsvColumn.Of(cell),
    };

    private static CsvColumn Gremlin(string cell, bool hasEdges, string idKey) => NameOf(cell) switch
    {
        "~id" => new CsvColumn(hasEdges ? CsvRole.Property : CsvRole.Id, idKey),
        "~label" => new CsvColumn(hasEdges ? CsvRole.Type : CsvRole.Labels, string.Empty),
        "~from" => new CsvColumn(CsvRole.From, string.Empty),
        "~to" => new CsvColumn(CsvRole.To, string.Empty),
        _ => CsvColumn.Of(cell),
    };

    /// <summary>
    /// Only from, to, source and target are recognized in any position, because a node table may well have a column named "destination".
    /// </summary>
    private static (CsvDialect Dialect, CsvColumn[] Columns) Plain(CsvColumn[] columns)
    {
        int IndexOf(string name) => Array.FindIndex(columns, column => Is(column, name));
        int first = Math.Max(0, Array.FindIndex(columns, static column => column.Role == CsvRole.Property));
        (int From, int To, CsvDialect Dialect) ends = (IndexOf("from"), IndexOf("to"), CsvDialect.Standard);
        if (ends.From < 0 || ends.To < 0)
        {
            ends = BeginsWithEnds([.. columns.Skip(first).Take(2).Select(static column => column.Key)])
                ? (first, first + 1, CsvDialect.EdgeList)
                : (IndexOf("source"), IndexOf("target"), CsvDialect.EdgeList);
        }

        if (ends.From < 0 || ends.To < 0)
        {
            columns = [.. columns.Select(static column => Is(column, "id") ? column with { Role = CsvRole.Id } : column)];
            return (CsvDialect.Standard, columns);
        }

        bool isList = ends.Dialect == CsvDialect.EdgeList;
        return (ends.Dialect, [.. columns.Select((column, i) =>
            i == ends.From || i == ends.To ? column with { Role = i == ends.From ? CsvRole.From : CsvRole.To, Key = string.Empty }
            : Is(column, "type") ? column with { Role = CsvRole.Type, Key = isList ? column.Key : string.Empty }
            : isList && Is(column, "weight") && !column.IsTyped ? column with { Kind = CellKind.Number }
            : column)]);
    }

    private static bool Is(CsvColumn column, string name) => string.Equals(column.Key, name, StringComparison.OrdinalIgnoreCase);
}
