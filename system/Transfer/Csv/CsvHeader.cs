using System.Globalization;
using SimGraph.Transfer.Cells;

namespace SimGraph.Transfer.Csv;

/// <summary>The columns of a CSV file, see docs/database/import-export.md.</summary>
internal sealed class CsvHeader
{
    /// <summary>The column limit of a spreadsheet.</summary>
    public const int ColumnsMax = 16_384;

    /// <summary>Higher for exports, which have a column for each property of the graph. No more than this many fit into a row.</summary>
    public const int ExportedColumnsMax = 1 << 20;

    private CsvHeader(CsvDialect dialect, CsvColumn[] columns, int exportVersion = 0)
    {
        (Dialect, Columns, ExportVersion) = (dialect, columns, exportVersion);
        HasIds = Has(CsvRole.Id);
        HasEdges = Has(CsvRole.From) && Has(CsvRole.To);
        HasNodes = !HasEdges || (dialect == CsvDialect.Apoc && HasIds);
        Labels = [.. columns.Select(static column => column.Label).OfType<string>()];
        if (!HasEdges && (Has(CsvRole.From) || Has(CsvRole.To)))
        {
            throw new FormatException("the header names only one end of an edge: they need :START_ID and :END_ID");
        }

        if (!HasEdges && Has(CsvRole.Type))
        {
            throw new FormatException("the header has :TYPE, but no :START_ID and :END_ID; nodes have :LABEL");
        }

        if (!HasNodes && (HasIds || Has(CsvRole.Labels)))
        {
            throw new FormatException($"the header has edges, and a column for {(HasIds ? "ids" : "labels")} of nodes");
        }

        foreach (CsvRole role in (CsvRole[])[CsvRole.Id, CsvRole.From, CsvRole.To, CsvRole.Type])
        {
            if (columns.Count(column => column.Role == role) > 1)
            {
                throw new FormatException($"the header has two columns of the kind {role}");
            }
        }
    }

    public CsvDialect Dialect { get; }

    public CsvColumn[] Columns { get; }

    /// <summary>The version of <see cref="ExportedText"/> if an export wrote the file; otherwise 0.</summary>
    public int ExportVersion { get; }

    /// <summary>Whether rows may be nodes.</summary>
    public bool HasNodes { get; }

    /// <summary>Whether rows may be edges.</summary>
    public bool HasEdges { get; }

    /// <summary>Whether each node needs an id.</summary>
    public bool HasIds { get; }

    /// <summary>The labels of every node.</summary>
    public string[] Labels { get; }

    /// <summary>Parses the cells of the first row.</summary>
    /// <exception cref="FormatException">The cells are not a valid header.</exception>
    public static CsvHeader Of(string[] cells)
    {
        if (IsTooWide(cells))
        {
            throw TooWide();
        }

        int version = cells.Max(ExportedText.VersionOf);
        if (version > 0)
        {
            CsvColumn[] exported = [.. cells.Select(cell => CsvColumn.OfExport(ExportedText.Read(cell, CellKind.Text, version)))];
            return new CsvHeader(CsvDialect.Standard, [.. exported.Select(ExportedText.InCommonSpace)], version);
        }

        if (Array.Exists(cells, static cell => cell.Contains('\0', StringComparison.Ordinal)))
        {
            throw new FormatException("the header has NUL characters, as in UTF-16 without a byte order mark: save the file as UTF-8");
        }

        if (IsNumber(cells[0]))
        {
            throw new FormatException(
                "the first row begins with a number, so the header seems to be missing: add one, such as id,name or source,target; "
                    + $"if this is the header, write {cells[0].Trim()}:string");
        }

        (CsvDialect dialect, CsvColumn[] columns) = CsvDialects.Read([.. CsvColumn.JoinOptions(cells).Select(static cell => cell.Trim())]);
        return new CsvHeader(dialect, columns);
    }

    /// <summary>The columns of an edge list that has no header, see <see cref="IsEdgeList"/>.</summary>
    public static CsvHeader OfEdgeList(int columns) => Of(((string[])["source", "target", "weight"])[..columns]);

    /// <summary>Whether a row is two integers and an optional weight, separated by spaces or tabs.</summary>
    public static bool IsEdgeList(string[] cells, char separator) => separator is ' ' or '\t' && cells.Length is 2 or 3
        && Array.TrueForAll(cells, IsNumber) && cells[0].All(char.IsAsciiDigit) && cells[1].All(char.IsAsciiDigit);

    /// <summary>Whether the cells are a valid header with at least one column that has a special role.</summary>
    public static bool HasRoles(string[] cells)
    {
        try
        {
            return Array.Exists(Of(cells).Columns, static column => column.Role is not (CsvRole.Property or CsvRole.Unnamed));
        }
        catch (FormatException)
        {
            return false;
        }
    }

    public static bool IsNumber(string cell) =>
        cell.Any(char.IsAsciiDigit) && double.TryParse(cell, NumberStyles.Float, CultureInfo.InvariantCulture, out _);

    public static bool IsTooWide(string[] cells) =>
        cells.Length > ColumnsMax && (cells.Length > ExportedColumnsMax || cells.Max(ExportedText.VersionOf) == 0 || cells.Contains(""));

    public static FormatException TooWide() => new($"the row has more than {ColumnsMax} columns, which is the limit");

    private bool Has(CsvRole role) => Array.Exists(Columns, column => column.Role == role);
}
