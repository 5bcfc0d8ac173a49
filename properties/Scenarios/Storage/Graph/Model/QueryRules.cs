using SimGraph.Storage.Graph;

namespace SimGraph.Properties.Storage.Graph.Model;

/// <summary>The specification of the queries.</summary>
internal static class QueryRules
{
    public static GraphAnswer Answer(GraphValue graph, GraphQuery query) => query switch
    {
        GetNode q => new NodeAnswer(graph.Find(ElementKind.Node, q.Node)?.ToNode()),
        GetEdge q => new EdgeAnswer(graph.Find(ElementKind.Edge, q.Edge)?.ToEdge()),
        CountNodes q => new CountAnswer(graph.All(ElementKind.Node).Count(node => q.Label is null || node.Labels.Contains(q.Label))),
        ListElements q => Page(graph.All(q.Target), q.After, q.Limit),
        FindByLabel q => Page(graph.All(ElementKind.Node).Where(node => node.Labels.Contains(q.Label)), q.After, q.Limit),
        FindEdgesByType q => Page(graph.All(ElementKind.Edge).Where(edge => edge.Type == q.Type), q.After, q.Limit),
        FindByProperty q => graph.IsComplete(new(q.Target, q.Key)) ? Page(graph, q) : new FailedAnswer(GraphError.NoSuchIndex),
        Neighbours q => graph.Find(ElementKind.Node, q.Node) is null ? new FailedAnswer(GraphError.NoSuchNode) : Page(graph, q),
        _ => throw new NotSupportedException($"The model has no rules for {query.Kind}."),
    };

    /// <summary>Compares numbers independently of the store. A missing value meets no condition, and a NaN is in no range.</summary>
    public static bool IsMet(PropertyCondition condition, PropertyValue? property) => property switch
    {
        not { } => false,
        { } value when !ExactNumber.IsNumber(value) || !ExactNumber.IsNumber((condition.From ?? condition.To)!.Value) =>
            condition.IsMetBy(value),
        { } value when condition.Kind == PropertyConditionKind.Exact => ExactNumber.Compare(value, condition.From!.Value) == 0,
        { } value => (condition.From is not { } from || IsBelow(from, value, condition.IncludesFrom))
            && (condition.To is not { } to || IsBelow(value, to, condition.IncludesTo)),
    };

    private static bool IsBelow(PropertyValue low, PropertyValue high, bool orEqual) =>
        !ExactNumber.IsNaN(low) && !ExactNumber.IsNaN(high) && ExactNumber.Compare(low, high) is var order
        && (order < 0 || (order == 0 && orEqual));

    private static ElementsAnswer Page(IEnumerable<Element> elements, ElementId after, int limit)
    {
        ElementId[] all = [.. elements.Select(static element => element.Id).Where(id => id > after)];
        return new ElementsAnswer([.. all.Take(limit)], all.Length > limit);
    }

    private static NeighboursAnswer Page(GraphValue graph, Neighbours query)
    {
        Neighbour[] all =
        [
            .. from edge in graph.EdgesOf(query.Node, query.Direction)
               where edge.Id > query.After && (query.Type is null || edge.Type == query.Type)
               select new Neighbour(edge.Id, edge.Type!, edge.From == query.Node ? edge.To : edge.From),
        ];
        return new NeighboursAnswer([.. all.Take(query.Limit)], all.Length > query.Limit);
    }

    private static ElementsAnswer Page(GraphValue graph, FindByProperty query)
    {
        PropertyPosition[] all =
        [
            .. graph.All(query.Target)
                .Where(element => IsMet(query.Condition, element[query.Key]))
                .Select(element => new PropertyPosition(element[query.Key]!.Value, element.Id))
                .Where(position => query.After is not { } after || Compare(position, after) > 0)
                .Order(Comparer<PropertyPosition>.Create(Compare)),
        ];
        bool more = all.Length > query.Limit;
        return new ElementsAnswer([.. all.Take(query.Limit).Select(static one => one.Element)], more, more ? all[query.Limit - 1] : null);
    }

    private static int Compare(PropertyPosition left, PropertyPosition right)
    {
        bool areNumbers = ExactNumber.IsNumber(left.Value) && ExactNumber.IsNumber(right.Value);
        int order = areNumbers ? ExactNumber.Compare(left.Value, right.Value) : 0;
        order = order != 0 ? order : PropertyOrder.Compare(left.Value, right.Value);
        return order != 0 ? order : left.Element.CompareTo(right.Element);
    }
}
