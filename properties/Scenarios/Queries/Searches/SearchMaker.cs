using System.Collections.Immutable;
using SimGraph.Query;
using SimGraph.Storage.Graph;

namespace SimGraph.Properties.Queries.Searches;

/// <summary>Generates random searches from names and values that elements actually have.</summary>
/// <param name="next">Draws a number below a bound.</param>
/// <param name="nodes">The existing nodes.</param>
/// <param name="edges">The existing edges.</param>
internal sealed class SearchMaker(Func<int, int> next, IReadOnlyList<GraphNode> nodes, IReadOnlyList<GraphEdge> edges)
{
    private static readonly ElementId Absent = new(77);

    private static readonly PropertyCondition[] Conditions =
    [
        PropertyCondition.Between(PropertyValue.From(-5L), PropertyValue.From(1.5)),
        PropertyCondition.Between(PropertyValue.From(double.NegativeInfinity), null),
        PropertyCondition.StartsWith(PropertyValue.From("te")),
        PropertyCondition.Exactly(PropertyValue.From(1.0)),
        PropertyCondition.Exactly(PropertyValue.From(0L)),
        PropertyCondition.Exactly(PropertyValue.From("text")),
        PropertyCondition.Exactly(PropertyValue.From(true)),
    ];

    public GraphSearch Make()
    {
        if (next(40) == 0)
        {
            // The store's counters answer this search.
            return new GraphSearch(new ElementFilter(ElementKind.Node) { Name = next(2) == 0 ? null : Name() }) { Grouping = new([], []) };
        }

        if (next(6) == 0)
        {
            return Shape(new GraphSearch(Filter(ElementKind.Edge)));
        }

        if (next(3) == 0)
        {
            return Paths();
        }

        if (next(4) == 0)
        {
            return FirstSorted();
        }

        return Shape(new GraphSearch(Filter(ElementKind.Node)) { Steps = [.. Enumerable.Range(0, next(3)).Select(_ => Step(4))] });
    }

    private GraphSearch Paths()
    {
        // The number of paths can explode, so many start nodes get a small depth and a limit.
        bool hasFewStarts = next(3) > 0;
        EdgeStep step = Step(hasFewStarts ? 5 : 2);
        step = next(2) == 0 ? step : step with
        {
            // Enough edges and passable nodes for the two sides of a search to meet in the middle.
            Type = null, Properties = [], Through = next(3) == 0 ? null : new ElementFilter(ElementKind.Node) { Name = Name() },
        };
        return new GraphSearch(hasFewStarts ? Ids(ElementKind.Node, 1 + next(2)) : Filter(ElementKind.Node))
        {
            Steps =
            [
                step with
                {
                    To = next(2) == 0 ? Ids(ElementKind.Node, 1 + next(4)) : Filter(ElementKind.Node),
                    Depth = Math.Min(step.Depth, edges.Count > 2 * nodes.Count ? 2 : int.MaxValue),
                },
            ],
            Paths = next(2) == 0 ? PathSelection.All : PathSelection.Shortest,
            Limit = hasFewStarts ? Limit() : 1 + next(20),
        };
    }

    /// <summary>A search that an index on its first sort key can answer.</summary>
    private GraphSearch FirstSorted()
    {
        ElementKind kind = next(3) == 0 ? ElementKind.Edge : ElementKind.Node;
        return new GraphSearch(new ElementFilter(kind) { Name = next(3) == 0 ? Name() : null, Properties = Properties(next(4) / 3) })
        {
            Sort = [.. Names(1 + (next(4) / 3)).Select(key => new SortKey(key, next(2) == 0))],
            Limit = 1 + next(1 + next(20)),
        };
    }

    private GraphSearch Shape(GraphSearch search)
    {
        if (next(8) == 0)
        {
            return search with { Nearest = Target(), Limit = Limit() };
        }

        if (search.Start.Kind == ElementKind.Node && next(6) == 0)
        {
            GraphAlgorithm algorithm = Algorithm();
            return (next(2) == 0 ? search : new GraphSearch(new ElementFilter(ElementKind.Node))) with
            {
                Algorithm = algorithm,
                Sort = [.. Names(next(3)).Select(key => new SortKey(next(2) == 0 ? algorithm.ResultKey : key, next(2) == 0))],
                Limit = Limit(),
            };
        }

        SearchGrouping? grouping = next(3) == 0 ? new SearchGrouping(Names(next(3)), Names(next(3))) : null;
        ImmutableArray<string> keys = grouping is null ? Names(next(3)) : [.. grouping.By.Concat(grouping.Sums).Append("count")];
        return search with
        {
            Grouping = grouping,
            Sort = next(2) == 0 ? [] : [.. keys.Take(1 + next(2)).Select(key => new SortKey(key, next(2) == 0))],
            Limit = Limit(),
        };
    }

    private GraphAlgorithm Algorithm()
    {
        var kind = (AlgorithmKind)next(4);
        var hasWeight = new PropertyFilter(Name(), PropertyCondition.Between(PropertyValue.From(0L), null));
        return new GraphAlgorithm(kind)
        {
            Type = next(4) == 0 ? Name() : null,
            Properties = kind == AlgorithmKind.Distances ? [hasWeight] : Properties(next(4) / 3),
            Direction = (EdgeDirection)(1 + next(3)),
            From = kind is AlgorithmKind.Bfs or AlgorithmKind.Distances ? Filter(ElementKind.Node) : null,
            Weight = hasWeight.Key,
            Iterations = 1 + next(3),
            Damping = next(11) / 10.0,
        };
    }

    private VectorTarget Target() => new(
        GraphWriter.VectorKey, [.. Enumerable.Range(0, GraphWriter.Dimensions).Select(_ => (1 + next(1000)) / 999f)],
        (VectorDistance)next(3));

    private int? Limit() => next(2) == 0 ? null : 1 + next(5);

    private EdgeStep Step(int depthMax) => new()
    {
        Type = next(2) == 0 ? null : Name(),
        Direction = (EdgeDirection)(1 + next(3)),
        Properties = Properties(next(3) / 2),
        Depth = 1 + next(depthMax),
        To = next(2) == 0 ? null : Filter(ElementKind.Node),
        Through = next(3) > 0 ? null : Filter(ElementKind.Node),
    };

    private ElementFilter Filter(ElementKind kind) => next(5) == 0
        ? Ids(kind, 1 + next(6))
        : new ElementFilter(kind) { Name = next(3) == 0 ? null : Name(), Properties = Properties(next(6) / 2) };

    private ElementFilter Ids(ElementKind kind, int count) => new(kind) { Ids = [.. Enumerable.Range(0, count).Select(_ => Id(kind))] };

    private ElementId Id(ElementKind kind)
    {
        int count = kind == ElementKind.Node ? nodes.Count : edges.Count;
        return count == 0 || next(20) == 0 ? Absent : kind == ElementKind.Node ? nodes[next(count)].Id : edges[next(count)].Id;
    }

    private ImmutableArray<PropertyFilter> Properties(int count) =>
        [.. Enumerable.Range(0, count).Select(_ => new PropertyFilter(Name(), Condition()))];

    private PropertyCondition Condition() => next(4) switch
    {
        0 => PropertyCondition.Exactly(MixedNumbers.Draw(next)),
        1 => PropertyCondition.Between(MixedNumbers.Draw(next), MixedNumbers.Draw(next)),
        _ => Conditions[next(Conditions.Length)],
    };

    private ImmutableArray<string> Names(int count) => [.. Enumerable.Range(0, count).Select(_ => Name()).Distinct()];

    private string Name() => GraphWriter.Names[next(GraphWriter.Names.Length)];
}
