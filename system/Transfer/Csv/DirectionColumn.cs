using SimGraph.Transfer.Importing;

namespace SimGraph.Transfer.Csv;

/// <summary>
/// A column that may say whether each edge is directed, as Gephi's <c>Type</c> does. It does so only if all of its cells fit, because
/// DIRECTED is also a common type, as of the edge from a director to a film.
/// </summary>
internal sealed class DirectionColumn(string name)
{
    private readonly bool _isBoolean = name.Equals("directed", StringComparison.OrdinalIgnoreCase);
    private long? _undirectedLine;
    private long? _otherLine;

    /// <summary>Whether the cells are directions. Known after all of them are surveyed.</summary>
    public bool HasDirections => _otherLine is null;

    public void Survey(string cell, long line)
    {
        _otherLine ??= IsDirected(cell) is null ? line : null;
        _undirectedLine ??= WordOf(cell) == "UNDIRECTED" ? line : null;
    }

    /// <exception cref="ImportException">The column has both undirected rows and cells that are no direction.</exception>
    public void Check(string file)
    {
        if ((_undirectedLine, _otherLine) is ({ } undirected, { } other))
        {
            throw new ImportException(
                file, other,
                $"the cell of column '{name}' is no direction, although line {undirected} says Undirected: write Directed or Undirected, "
                    + "or rename the column");
        }
    }

    public bool IsUndirected(string cell) => HasDirections && IsDirected(cell) == false;

    private static string WordOf(string cell) => cell.Trim().ToUpperInvariant();

    private bool? IsDirected(string cell) => WordOf(cell) switch
    {
        "" or "DIRECTED" or "MIXED" => true,
        "UNDIRECTED" or "MUTUAL" => false,
        "TRUE" or "YES" or "1" when _isBoolean => true,
        "FALSE" or "NO" or "0" when _isBoolean => false,
        _ => null,
    };
}
