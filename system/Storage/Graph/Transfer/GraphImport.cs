// Reads JSON lines and creates their contents through ordinary commands, so the import works on both a store and a cluster. Nodes precede
// edges. The ids assigned to nodes are kept until the end, which costs 16 bytes plus overhead per node.

using System.Globalization;
using System.Text.Json;

namespace SimGraph.Storage.Graph;

/// <summary>Imports a graph. Used once.</summary>
/// <param name="source">The JSON lines to import.</param>
/// <param name="apply">Applies a command and returns its outcome.</param>
public sealed class GraphImport(Stream source, Func<GraphCommand, CancellationToken, ValueTask<GraphOutcome>> apply)
{
    private const int OperationsMax = 512;
    private const int CommandBytesMax = 256 * 1024;

    private readonly JsonLineReader _lines = new(source);
    private readonly Dictionary<ElementId, ElementId> _nodes = [];
    private readonly List<GraphOperation> _operations = [];
    private readonly List<ElementId> _created = [];
    private long _bytes;
    private long _edges;
    private int _indexes;
    private long _commands;

    /// <summary>Imports the entire file. If it throws, the commands already applied remain in effect.</summary>
    /// <exception cref="GraphImportException">The file is not an export or is incomplete, or a command was refused.</exception>
    public async Task<GraphImportSummary> ReadAsync(CancellationToken cancellation)
    {
        (long nodes, long edges, long indexes) = await ReadHeaderAsync(cancellation);
        long indexLines = 0;
        while (await _lines.ReadAsync(cancellation) is { } line)
        {
            (GraphOperation operation, ElementId id) = Checked(line, GraphLine.Read);
            switch (operation)
            {
                case DefineIndex define when _nodes.Count == 0 && _edges == 0 && _created.Count == 0:
                    indexLines++;
                    await DefineAsync(define, cancellation);
                    break;
                case CreateNode create when _edges == 0:
                    await CreateAsync(create, id, cancellation);
                    break;
                case CreateEdge create:
                    if (_edges++ == 0)
                    {
                        await FlushAsync(cancellation);
                    }

                    await CreateAsync(Resolve(create), cancellation);
                    break;
                default:
                    throw Bad("the lines are not in the order indexes, nodes, edges");
            }
        }

        await FlushAsync(cancellation);
        return (_nodes.Count, _edges, indexLines) == (nodes, edges, indexes)
            ? new GraphImportSummary(_nodes.Count, _edges, _indexes, _commands)
            : throw Bad(string.Create(
                CultureInfo.InvariantCulture,
                $"the header promises {nodes} nodes, {edges} edges and {indexes} indexes, but there are {_nodes.Count}, {_edges} and "
                    + $"{indexLines}"));
    }

    private async Task<(long Nodes, long Edges, long Indexes)> ReadHeaderAsync(CancellationToken cancellation)
    {
        ReadOnlyMemory<byte> line = await _lines.ReadAsync(cancellation) ?? throw Bad("the file is empty");
        return Checked(line, GraphLine.ReadHeader);
    }

    /// <summary>Converts any parser exception caused by an invalid line into one exception type that names the line.</summary>
    private T Checked<T>(ReadOnlyMemory<byte> line, Func<JsonElement, T> parse)
    {
        try
        {
            using JsonDocument document = JsonDocument.Parse(line);
            return parse(document.RootElement);
        }
        catch (Exception exception) when (exception is JsonException or FormatException or ArgumentException or InvalidOperationException
            or KeyNotFoundException or OverflowException)
        {
            throw new GraphImportException(_lines.Line, exception.Message.TrimEnd('.'), exception);
        }
    }

    private async ValueTask DefineAsync(DefineIndex define, CancellationToken cancellation)
    {
        GraphOutcome outcome = await apply(new GraphCommand(define), cancellation);
        _commands++;
        _indexes += outcome.IsApplied ? 1 : 0;
        if (!outcome.IsApplied && outcome.Error != GraphError.IndexExists)
        {
            throw Bad($"the index on {define.Key} was refused: {outcome}");
        }
    }

    private async ValueTask CreateAsync(CreateNode create, ElementId id, CancellationToken cancellation)
    {
        if (!_nodes.TryAdd(id, default))
        {
            throw Bad($"node {id} is duplicated");
        }

        // A node can be as large as a command, and then needs several commands.
        bool isLarge = create.Properties.EncodedBytes > CommandBytesMax;
        _created.Add(id);
        await AddAsync(isLarge ? new CreateNode(create.Labels, PropertyMap.Empty) : create, cancellation);
        if (isLarge)
        {
            await FlushAsync(cancellation);
            ElementId created = _nodes[id];
            await AddAllAsync(create.Properties, (key, value) => new SetNodeProperty(created, key, value), cancellation);
        }
    }

    private async ValueTask CreateAsync(CreateEdge create, CancellationToken cancellation)
    {
        if (create.Properties.EncodedBytes <= CommandBytesMax)
        {
            await AddAsync(create, cancellation);
            return;
        }

        await FlushAsync(cancellation);
        GraphOutcome outcome = await ApplyAsync(
            new GraphCommand(new CreateEdge(create.From, create.To, create.Type, PropertyMap.Empty)), cancellation);
        ElementId created = outcome.Results[0].Element;
        await AddAllAsync(create.Properties, (key, value) => new SetEdgeProperty(created, key, value), cancellation);
    }

    private async ValueTask AddAllAsync(
        PropertyMap properties, Func<string, PropertyValue, GraphOperation> set, CancellationToken cancellation)
    {
        foreach (KeyValuePair<string, PropertyValue> property in properties)
        {
            await AddAsync(set(property.Key, property.Value), cancellation);
        }

        await FlushAsync(cancellation);
    }

    private CreateEdge Resolve(CreateEdge edge) =>
        _nodes.TryGetValue(edge.From.Id, out ElementId from) && _nodes.TryGetValue(edge.To.Id, out ElementId to)
            ? new CreateEdge(from, to, edge.Type, edge.Properties)
            : throw Bad("an edge has an endpoint that is not a node of the file");

    private async ValueTask AddAsync(GraphOperation operation, CancellationToken cancellation)
    {
        _operations.Add(operation);
        _bytes += operation.BodyBytes;
        if (_operations.Count == OperationsMax || _bytes >= CommandBytesMax)
        {
            await FlushAsync(cancellation);
        }
    }

    private async ValueTask FlushAsync(CancellationToken cancellation)
    {
        if (_operations.Count == 0)
        {
            return;
        }

        GraphOutcome outcome = await ApplyAsync(new GraphCommand([.. _operations]), cancellation);
        for (int i = 0; i < _created.Count; i++)
        {
            _nodes[_created[i]] = outcome.Results[i].Element;
        }

        _created.Clear();
        _operations.Clear();
        _bytes = 0;
    }

    private async ValueTask<GraphOutcome> ApplyAsync(GraphCommand command, CancellationToken cancellation)
    {
        GraphOutcome outcome = await apply(command, cancellation);
        _commands++;
        return outcome.IsApplied ? outcome : throw Bad($"a command that ends with this line was refused: {outcome}");
    }

    private GraphImportException Bad(string reason) => new(_lines.Line, reason);
}
