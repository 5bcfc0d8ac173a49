using SimGraph.Properties.Storage.Graph.Model;
using SimGraph.Query;
using SimGraph.Storage.Graph;

namespace SimGraph.Properties.Queries;

/// <summary>Builds indexes and deletes nodes with the commands that the HTTP service uses, in small steps between other writes.</summary>
internal sealed class SteppedWriter(
    QueryMachine machine, GraphState model, Random random, Func<GraphCommand, CancellationToken, Task<GraphOutcome>> apply)
{
    private BuildIndex? _build;
    private ElementId? _deleted;

    public async Task BuildIndexAsync(CancellationToken cancellation)
    {
        bool isContinued = _build is not null;
        BuildIndex step = _build ?? new BuildIndex(
            (ElementKind)(1 + random.Next(2)), GraphWriter.Names[random.Next(GraphWriter.Names.Length)], 10 + random.Next(60));
        _build = null;
        if (await apply(new GraphCommand(step), cancellation) is not { Results: [OperationResult result] })
        {
            return;
        }

        ElementId? builtTo = result.Kind == OperationResultKind.Element ? result.Element : null;
        _build = builtTo is null ? null : step;
        await CheckProgressAsync(new IndexDefinition(step.Target, step.Key), builtTo, cancellation);
        if (isContinued && builtTo is null)
        {
            machine.Reached("query.index-built-in-steps");
        }
    }

    public async Task DeleteNodeAsync(CancellationToken cancellation)
    {
        bool isContinued = _deleted is not null;
        ElementId node = _deleted ?? model.ListNodes()[random.Next(model.NodeCount)].Id;
        var query = new Neighbours(node, Limit: 1 + random.Next(3));
        GraphAnswer answer = await machine.Graph.Store.AskAsync(query, at: null, cancellation);
        machine.Check(answer.Equals(model.Ask(query)), "remaining-edges", $"node {node} has different edges than in the model");
        if (answer is NeighboursAnswer { Neighbours.Length: > 0 } page)
        {
            _deleted = node;
            await apply(new GraphCommand([.. page.Neighbours.Select(static edge => new DeleteEdge(edge.Edge))]), cancellation);
            return;
        }

        _deleted = null;
        if ((await apply(new GraphCommand(new DeleteNode(node)), cancellation)).IsApplied && isContinued)
        {
            machine.Reached("query.node-deleted-in-steps");
        }
    }

    private async Task CheckProgressAsync(IndexDefinition index, ElementId? builtTo, CancellationToken cancellation)
    {
        IEnumerable<(ElementId Id, PropertyMap Properties)> elements = index.Target == ElementKind.Node
            ? model.ListNodes().Select(static node => (node.Id, node.Properties))
            : model.ListEdges().Select(static edge => (edge.Id, edge.Properties));
        int entries = elements.Count(element => (builtTo is null || element.Id <= builtTo) && element.Properties.TryGet(index.Key, out _));
        var expected = new IndexStatus(index, entries, builtTo);
        using var view = new GraphView(machine.Graph.Store);
        IndexStatus? actual = (await view.ListIndexesAsync(cancellation)).FirstOrDefault(status => status.Definition == index);
        machine.Check(actual == expected, "index-progress", $"the store has {actual}, the model {expected}");
    }
}
