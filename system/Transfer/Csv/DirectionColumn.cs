using System.Text.RegularExpressions;
using SimGraph.Transfer.Importing;

namespace SimGraph.Transfer.Csv;

/// <summary>
/// A column that may say whether each edge is directed, as Gephi's <c>Type</c> does. It does so only if all of its cells fit, because
/// DIRECTED is also a common type, as of the edge from a director to a film.
/// </summary>
/// <param name="name">The name in the header.</param>
/// <param name="trueIsUndirected">What true means; null if the column has no booleans.</param>
internal sealed partial class DirectionColumn(string name, bool? trueIsUndirected)
{
    private long? _undirectedLine;
    private long? _otherLine;

    /// <summary>Whether the cells are directions. Known after all of them are surveyed.</summary>
    public bool HasDirections => _otherLine is null;

    /// <summary>Returns null for a column whose name suggests no direction.</summary>
    public static DirectionColumn? Of(string name) => Names().Match(name) is { Success: true } match
        ? new DirectionColumn(name, match.Groups["boolean"].Success ? match.Groups["un"].Success : null)
        : null;

    public void Survey(string cell, long line)
    {
        string word = WordOf(cell);
        _otherLine ??= word.Length > 0 && MeaningOf(word) is null ? line : null;

        // These may also be a type among other types, or a count.
        _undirectedLine ??= MeaningOf(word) == true && word is not ("MUTUAL" or "0" or "1") ? line : null;
    }

    /// <exception cref="ImportException">The column has both undirected rows and cells that are no direction.</exception>
    public void Check(string file)
    {
        if ((_undirectedLine, _otherLine) is ({ } undirected, { } other))
        {
            throw new ImportException(
                file, other,
                $"the cell of column '{name}' is no direction, although line {undirected} is undirected: write Directed or Undirected, "
                    + "or rename the column");
        }
    }

    /// <summary>Returns null if the cell does not say.</summary>
    public bool? IsUndirected(string cell) => HasDirections ? MeaningOf(WordOf(cell)) : null;

    private static string WordOf(string cell) => cell.Trim().ToUpperInvariant();

    private bool? MeaningOf(string word) => word switch
    {
        "DIRECTED" or "MIXED" => false,
        "UNDIRECTED" or "MUTUAL" => true,
        "TRUE" or "T" or "YES" or "Y" or "1" => trueIsUndirected,
        "FALSE" or "F" or "NO" or "N" or "0" => !trueIsUndirected,
        _ => null,
    };

    [GeneratedRegex(
        @"^(edge[-_ ]?)?(type|direction)\z|^(is[-_ ]?)?(?<boolean>(?<un>un)?directed)\z",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture)]
    private static partial Regex Names();
}
