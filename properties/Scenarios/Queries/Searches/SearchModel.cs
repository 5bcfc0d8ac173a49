// Computes a search's results by brute force over every element and edge. It shares only the search and value types with the system.

using SimGraph.Properties.Storage.Graph.Model;
using SimGraph.Query;
using SimGraph.Storage.Graph;

namespace SimGraph.Properties.Queries.Searches;

/// <summary>Answers searches on one state of a graph, with one line per result.</summary>
/// <param name="nodes">The nodes, ordered by id.</param>
/// <param name="edges">The edges, ordered by id.</param>
internal sealed class SearchModel(IReadOnlyList<GraphNode> nodes, IReadOnlyList<GraphEdge> edges)
{
    private readonly Dictionary<ElementId, GraphNode> _nodes = nodes.ToDictionary(static node => node.Id);

    /// <summary>Formats a result of the system the way the model does.</summary>
    public static string Describe(SearchResult result) =>
        result.Node is { } node ? Describe(node.Id, node.Properties) + result.Value
        : result.Edge is { } edge ? Describe(edge.Id, edge.Properties)
        : result.Path is { } path ? ModelPath.Describe(path.Nodes.Select(static one => one.Id), path.Edges.Select(static one => one.Id))
        : ModelGroups.Describe(result.Group!.By, result.Group.Count, result.Group.Sums);

    /// <summary>True if the search must fail, because it adds up a value that is not a number.</summary>
    public bool HasInvalidSum(GraphSearch search) => search.Grouping is { } grouping && Find(search).Any(
        element => grouping.Sums.Any(key => ModelOrder.ValueOf(element.Properties, key) is { } value && !ExactNumber.IsNumber(value)));

    public List<string> Answer(GraphSearch search)
    {
        if (HasInvalidSum(search))
        {
            return [];
        }

        IEnumerable<string> results = search.Paths != PathSelection.None ? Paths(search)
            : search.Algorithm is { } algorithm ? Compute(search, algorithm)
            : search.Grouping is { } grouping
            ? ModelGroups.Answer(Find(search).Select(static element => element.Properties), grouping, search.Sort)
            : search.Nearest is { } nearest ? FindNearest(Find(search), nearest)
            : ModelOrder.Sort(Find(search), search.Sort, static (element, key) => ModelOrder.ValueOf(element.Properties, key))
                .Select(static element => Describe(element.Id, element.Properties));
        return [.. results.Take(search.Limit ?? int.MaxValue)];
    }

    /// <summary>True if the first step of a plan reports the right number of elements.</summary>
    public bool Confirms(ElementFilter start, PlanStep step)
    {
        bool Counts(ElementFilter filter) => Find(new GraphSearch(filter)).Count == step.Elements;

        return step.Name switch
        {
            "ids" => step.Elements == start.Ids?.Length,
            "index-order" => start.Ids is null && step.Elements is null,
            "counter" => start is { Ids: null, Properties.IsEmpty: true },
            "index" => start.Properties.Any(one => one.Key == step.On[0] && Counts(new ElementFilter(start.Kind) { Properties = [one] })),
            _ => start.Kind == ElementKind.Edge ? step.Elements is null : Counts(new ElementFilter(start.Kind) { Name = start.Name }),
        };
    }

    private static string Describe(ElementId id, PropertyMap properties) => $"{id} {properties}";

    private static IEnumerable<string> FindNearest(List<(ElementId Id, PropertyMap Properties)> elements, VectorTarget target) =>
        elements
            .Where(element => ModelOrder.ValueOf(element.Properties, target.Key) is { Kind: PropertyKind.Vector } value
                && value.AsVector().Length == target.Vector.Length && value.AsVector().All(float.IsFinite))
            .OrderBy(element => ModelVectors.Distance(
                ModelOrder.ValueOf(element.Properties, target.Key)!.Value.AsVector(), target.Vector, target.Distance))
            .Select(static element => Describe(element.Id, element.Properties));

    private IEnumerable<string> Compute(GraphSearch search, GraphAlgorithm algorithm)
    {
        SortedSet<ElementId> found = [.. Find(search).Select(static node => node.Id)];
        var step = new EdgeStep
        {
            Type = algorithm.Type,
            Properties = algorithm.Properties,
            Direction = algorithm.Kind == AlgorithmKind.Components ? EdgeDirection.Both : algorithm.Direction,
        };
        Dictionary<ElementId, PropertyMap> properties = edges.ToDictionary(static edge => edge.Id, static edge => edge.Properties);
        IEnumerable<(ElementId, ElementId, PropertyMap)> arcs = found.SelectMany(
            id => EdgesOf(id, step).Where(arc => found.Contains(arc.To.Id)).Select(arc => (id, arc.To.Id, properties[arc.Edge])));
        Dictionary<ElementId, PropertyValue?> values = new ModelAlgorithms([.. found], [.. arcs])
            .Compute(algorithm, found.Where(id => algorithm.From is { } sources && IsMet(sources, _nodes[id])));
        return ModelOrder.Sort(
                found, search.Sort,
                (id, key) => key == algorithm.ResultKey ? values.GetValueOrDefault(id) : ModelOrder.ValueOf(_nodes[id].Properties, key))
            .Select(id => Describe(id, _nodes[id].Properties) + values.GetValueOrDefault(id));
    }

    private List<(ElementId Id, PropertyMap Properties)> Find(GraphSearch search)
    {
        if (search.Start.Kind == ElementKind.Edge)
        {
            return
            [
                .. edges.Where(edge => IsMet(search.Start, edge.Id, [edge.Type], edge.Properties))
                    .Select(static edge => (edge.Id, edge.Properties)),
            ];
        }

        List<GraphNode> found = [.. nodes.Where(node => IsMet(search.Start, node))];
        foreach (EdgeStep step in search.Steps)
        {
            found = Follow(found, step);
        }

        return [.. found.Select(static node => (node.Id, node.Properties))];
    }

    private List<GraphNode> Follow(List<GraphNode> starts, EdgeStep step)
    {
        List<GraphNode> reached = [];
        List<GraphNode> level = starts;
        for (int depth = 1; depth <= step.Depth; depth++)
        {
            List<GraphNode> next = [.. level.SelectMany(node => EdgesOf(node.Id, step)).Select(edge => edge.To).Distinct()];
            reached = [.. reached.Union(next)];
            level = [.. next.Where(node => step.Through is null || IsMet(step.Through, node))];
        }

        return [.. reached.Where(node => step.To is null || IsMet(step.To, node))];
    }

    private IEnumerable<string> Paths(GraphSearch search)
    {
        EdgeStep step = search.Steps[0];
        List<ModelPath> found = [];
        foreach (GraphNode start in nodes.Where(node => IsMet(search.Start, node)))
        {
            AddPaths(new ModelPath([start], []), step, found);
        }

        found.Sort();
        return found.Take(search.Paths == PathSelection.Shortest ? 1 : int.MaxValue).Select(static path => path.ToString());
    }

    private void AddPaths(ModelPath path, EdgeStep step, List<ModelPath> found)
    {
        GraphNode last = path.Nodes[^1];
        if (IsMet(step.To!, last))
        {
            found.Add(path);
        }

        if (path.Edges.Length == step.Depth || (path.Edges.Length > 0 && step.Through is { } through && !IsMet(through, last)))
        {
            return;
        }

        foreach ((ElementId edge, GraphNode to) in EdgesOf(last.Id, step))
        {
            if (!path.Nodes.Contains(to))
            {
                AddPaths(new ModelPath([.. path.Nodes, to], [.. path.Edges, edge]), step, found);
            }
        }
    }

    private IEnumerable<(ElementId Edge, GraphNode To)> EdgesOf(ElementId node, EdgeStep step)
    {
        foreach (GraphEdge edge in edges)
        {
            bool leaves = edge.From == node && step.Direction != EdgeDirection.Incoming;
            bool arrives = edge.To == node && step.Direction != EdgeDirection.Outgoing;
            if ((leaves || arrives) && (step.Type is null || edge.Type == step.Type) && AreMet(step.Properties, edge.Properties))
            {
                yield return (edge.Id, _nodes[leaves ? edge.To : edge.From]);
            }
        }
    }

    private static bool IsMet(ElementFilter filter, GraphNode node) => IsMet(filter, node.Id, node.Labels, node.Properties);

    private static bool IsMet(ElementFilter filter, ElementId id, IEnumerable<string> names, PropertyMap properties) =>
        (filter.Ids is not { } ids || ids.Contains(id)) && (filter.Name is null || names.Contains(filter.Name))
        && AreMet(filter.Properties, properties);

    private static bool AreMet(IEnumerable<PropertyFilter> filters, PropertyMap properties) => filters.All(
        filter => properties.TryGet(filter.Key, out PropertyValue value) && QueryRules.IsMet(filter.Condition, value));
}
