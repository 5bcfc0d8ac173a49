// The names in the messages of Validate are those of the JSON form (docs/database/queries.md).

using System.Collections.Immutable;
using SimGraph.Storage.Graph;

namespace SimGraph.Query;

/// <summary>
/// Selects elements, follows edges from them, and returns elements, paths or groups. Immutable. <see cref="Validate"/> checks it.
/// </summary>
/// <param name="Start">Selects the start elements.</param>
public sealed record GraphSearch(ElementFilter Start)
{
    /// <summary>The sort key that orders groups by their number of elements.</summary>
    public const string CountKey = "count";

    // The work for one result grows with the product of these lists, and cannot be interrupted.
    private const int KeysMax = GraphLimits.PropertiesPerElementMax;

    /// <summary>The steps to follow, in order. If there are none, the results are the start elements.</summary>
    public ImmutableArray<EdgeStep> Steps { get; init; } = [];

    /// <summary>Returns paths from start nodes to nodes that meet <see cref="EdgeStep.To"/>.</summary>
    public PathSelection Paths { get; init; }

    /// <summary>Returns groups instead of elements.</summary>
    public SearchGrouping? Grouping { get; init; }

    /// <summary>
    /// The sort order of the results. By default, elements are ordered by id (or by distance if edges are followed) and groups by their
    /// values.
    /// </summary>
    public ImmutableArray<SortKey> Sort { get; init; } = [];

    /// <summary>Orders the elements by vector distance, nearest first, instead of by <see cref="Sort"/>.</summary>
    public VectorTarget? Nearest { get; init; }

    /// <summary>Computes a value for each node found. Without <see cref="Sort"/>, the nodes are ordered by id.</summary>
    public GraphAlgorithm? Algorithm { get; init; }

    /// <summary>The maximum number of results; null for no limit.</summary>
    public int? Limit { get; init; }

    /// <summary>Checks that the parts of the search are compatible.</summary>
    /// <exception cref="ArgumentException">A part is invalid or conflicts with another.</exception>
    public void Validate()
    {
        Require(Limit is null or >= 1, "'limit' is below 1");
        Require(
            Sort.Length <= KeysMax && (Grouping is null || (Grouping.By.Length <= KeysMax && Grouping.Sums.Length <= KeysMax)),
            $"'sort', 'by' and 'sum' may each have {KeysMax} properties");
        Require(Steps.IsEmpty || Start.Kind == ElementKind.Node, "'follow' goes with 'nodes', not with 'edges'");
        Start.Validate();
        foreach (EdgeStep step in Steps)
        {
            step.Validate();
        }

        if (Paths != PathSelection.None)
        {
            Require(Steps is [{ To: not null }], "'paths' needs one 'follow', with 'to'");
            Require(Grouping is null, "'paths' does not go with 'count', 'sum' and 'by'");
            Require(Sort.IsEmpty, "'paths' does not go with 'sort': the paths with the fewest edges come first");
        }

        if (Nearest is not null)
        {
            Require(
                Paths == PathSelection.None && Grouping is null && Sort.IsEmpty,
                "'nearest' does not go with 'paths', 'count', 'sum', 'by' and 'sort'");
            Require(
                !Nearest.IsApproximate || (Steps.IsEmpty && Limit <= VectorIndexOptions.CandidatesMax
                    && Start is { Kind: ElementKind.Node, Ids: null, Name: null, Properties.IsEmpty: true }),
                $"'approximate' needs \"nodes\":{{}} without 'follow', and a 'limit' of at most {VectorIndexOptions.CandidatesMax}");
            Require(
                !Nearest.IsApproximate || (Nearest.Key.Length > 0 && Nearest.Vector.Length is > 0 and <= VectorIndexOptions.DimensionsMax),
                $"'approximate' needs a property, and a vector of 1 to {VectorIndexOptions.DimensionsMax} numbers");
            Nearest.Validate();
        }

        if (Algorithm is not null)
        {
            Require(
                Start.Kind == ElementKind.Node && Paths == PathSelection.None && Grouping is null && Nearest is null,
                "'algorithm' does not go with 'edges', 'paths', 'count', 'sum', 'by' and 'nearest'");
            Algorithm.Validate();
        }

        if (Grouping is not null)
        {
            Require(AreDistinct(Grouping.By), "'by' has a property twice");
            Require(AreDistinct(Grouping.Sums), "'sum' has a property twice");
        }

        foreach (SortKey sort in Sort)
        {
            Require(
                Grouping is null || sort.Key == CountKey || Grouping.By.Contains(sort.Key) || Grouping.Sums.Contains(sort.Key),
                $"'sort' has '{sort.Key}', and groups are sorted by '{CountKey}', or by a property in 'by' or 'sum'");
        }
    }

    private static bool AreDistinct(ImmutableArray<string> keys) => keys.Distinct().Count() == keys.Length;

    internal static void Require(bool condition, string message)
    {
        if (!condition)
        {
            throw new ArgumentException(message);
        }
    }
}
