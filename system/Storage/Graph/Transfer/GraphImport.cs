namespace SimGraph.Storage.Graph;

/// <summary>
/// Streams an export into a store or a cluster through ordinary commands. Use an instance once. It keeps the new id of every node in
/// memory. Unlike <c>simgraph-server import</c>, it reads the file only once, so it can neither check it in advance nor resume.
/// </summary>
/// <param name="source">The JSON lines.</param>
/// <param name="apply">Applies a command and returns its outcome.</param>
public sealed class GraphImport(Stream source, Func<GraphCommand, CancellationToken, ValueTask<GraphOutcome>> apply)
{
    private const int OperationsMax = 512;
    private const int CommandBytesMax = 256 * 1024;

    private readonly JsonLineReader _lines = new(source);
    private readonly Dictionary<ElementId, ElementId> _nodes = [];

    // Each operation of the next command, and the id in the file if it creates a node.
    private readonly List<(GraphOperation Operation, ElementId? Node)> _batch = [];
    private long _bytes;
    private long _commands;

    /// <summary>Imports the entire file. If it throws, the commands that were already applied remain.</summary>
    /// <exception cref="GraphImportException">The file is not a complete export, or a command was refused.</exception>
    public async Task<GraphImportSummary> ReadAsync(CancellationToken cancellation)
    {
        ExportParser parser = new();
        (long edges, int indexes) = (0, 0);
        while (await _lines.ReadAsync(cancellation) is { } line)
        {
            switch (parser.Parse(line, _lines.Line))
            {
                case (DefineIndex define, _):
                    GraphOutcome outcome = await apply(new GraphCommand(define), cancellation);
                    _commands++;
                    indexes += outcome.IsApplied ? 1
                        : outcome.Error == GraphError.IndexExists ? 0
                        : throw Bad($"the index on {define.Key} was refused: {outcome}");
                    break;
                case (CreateNode node, var id):
                    await CreateAsync(
                        map => new CreateNode(node.Labels, map), node.Properties,
                        _nodes.TryAdd(id, default) ? id : throw Bad($"node {id} is duplicated"), cancellation);
                    break;
                case (CreateEdge edge, _):
                    if (edges++ == 0)
                    {
                        await FlushAsync(cancellation);
                    }

                    await CreateAsync(
                        map => new CreateEdge(NewId(edge.From), NewId(edge.To), edge.Type, map), edge.Properties, null, cancellation);
                    break;
            }
        }

        await FlushAsync(cancellation);
        parser.Complete(_lines.Line);
        return new GraphImportSummary(_nodes.Count, edges, indexes, _commands);
    }

    // An element can be as large as a command. Such an element is created empty, and later commands set its properties.
    private async ValueTask CreateAsync(
        Func<PropertyMap, GraphOperation> create, PropertyMap properties, ElementId? node, CancellationToken cancellation)
    {
        if (properties.EncodedBytes <= CommandBytesMax)
        {
            await AddAsync(create(properties), node, cancellation);
            return;
        }

        _batch.Add((create(PropertyMap.Empty), node));
        ElementId id = (await FlushAsync(cancellation))!.Results[^1].Element;
        foreach ((string key, PropertyValue value) in properties)
        {
            await AddAsync(node is null ? new SetEdgeProperty(id, key, value) : new SetNodeProperty(id, key, value), null, cancellation);
        }

        await FlushAsync(cancellation);
    }

    private ElementId NewId(ElementReference node) =>
        _nodes.TryGetValue(node.Id, out ElementId id) ? id : throw Bad("an edge has an end that is not a node of the file");

    private async ValueTask AddAsync(GraphOperation operation, ElementId? node, CancellationToken cancellation)
    {
        _batch.Add((operation, node));
        _bytes += operation.BodyBytes;
        if (_batch.Count == OperationsMax || _bytes >= CommandBytesMax)
        {
            await FlushAsync(cancellation);
        }
    }

    private async ValueTask<GraphOutcome?> FlushAsync(CancellationToken cancellation)
    {
        if (_batch.Count == 0)
        {
            return null;
        }

        GraphOutcome outcome = await apply(new GraphCommand([.. _batch.Select(static entry => entry.Operation)]), cancellation);
        _commands++;
        if (!outcome.IsApplied)
        {
            throw Bad($"a command that ends with this line was refused: {outcome}");
        }

        for (int i = 0; i < _batch.Count; i++)
        {
            if (_batch[i].Node is { } node)
            {
                _nodes[node] = outcome.Results[i].Element;
            }
        }

        _batch.Clear();
        _bytes = 0;
        return outcome;
    }

    private GraphImportException Bad(string reason) => new(_lines.Line, reason);
}
