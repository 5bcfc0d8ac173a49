// The reference model for GraphStore. It follows the documentation of the operations, the queries and GraphLimits. It must not borrow logic
// from the store, because a comparison cannot find an error that both share.

using SimGraph.Storage.Graph;

namespace SimGraph.Properties.Storage.Graph.Model;

/// <summary>The graph after the commands so far. Not thread-safe.</summary>
internal sealed class GraphState(GraphValue? start = null)
{
    public GraphValue Value { get; private set; } = start ?? GraphValue.Empty;

    public int NodeCount => Value.All(ElementKind.Node).Count();

    public int EdgeCount => Value.All(ElementKind.Edge).Count();

    /// <summary>Applies all operations of the command, or none.</summary>
    public GraphOutcome Apply(GraphCommand command, ulong logIndex)
    {
        GraphValue graph = Value;
        List<OperationResult> results = [];
        HashSet<ElementId> rewritten = [];
        (long sideEffects, long bytes) = (0, 0);
        foreach (GraphOperation operation in command.Operations)
        {
            var newId = new ElementId((logIndex * GraphLimits.OperationsPerCommandMax) + (ulong)results.Count);
            var rules = new OperationRules(graph, operation, newId, results);
            sideEffects += rules.SideEffects;
            GraphError error = sideEffects > Value.Limits.SideEffectsMax ? GraphError.TooLarge : rules.Error;
            if (error != GraphError.None)
            {
                return GraphOutcome.Failed(error, results.Count);
            }

            // An element counts once, with its size before the command.
            bytes += rules.Rewritten.Where(rewritten.Add).Sum(id => Value.Elements.GetValueOrDefault(id)?.Properties.EncodedBytes ?? 0L);
            bytes += rules.IndexedBytes;
            if (bytes > Value.Limits.RewrittenBytesMax || !rules.Fits)
            {
                return GraphOutcome.Failed(GraphError.TooLarge, results.Count);
            }

            graph = rules.After;
            results.Add(rules.Result);
        }

        Value = graph;
        return GraphOutcome.Applied([.. results]);
    }

    public GraphAnswer Ask(GraphQuery query) => QueryRules.Answer(Value, query);

    public IReadOnlyList<GraphNode> ListNodes() => [.. Value.All(ElementKind.Node).Select(static node => node.ToNode())];

    public IReadOnlyList<GraphEdge> ListEdges() => [.. Value.All(ElementKind.Edge).Select(static edge => edge.ToEdge())];

    public IReadOnlyCollection<IndexDefinition> ListIndexes() => [.. Value.Indexes.Keys];

    public IReadOnlyCollection<IndexDefinition> ListCompleteIndexes() => [.. Value.Indexes.Keys.Where(Value.IsComplete)];
}
