// Makes the graph contain the rows of an import with a key. A node is an upsert, and an edge is created unless the graph has an equal one.
// Writing a row twice therefore changes nothing, and an import needs no record of its progress.
//
// What a batch writes depends on reads, which no command can repeat. So all imports with a key share one record, and each batch advances
// its counter by compare-and-set. If another batch was applied since the reads, this one fails as a whole, and is prepared again. That also
// rejects a request that an interrupted import has left in flight.

using SimGraph.Storage.Graph;

namespace SimGraph.Transfer.Importing;

/// <summary>Matches nodes and edges with the graph, and writes them, one batch at a time. Not thread-safe.</summary>
/// <param name="connection">Writes the batches.</param>
/// <param name="graph">Finds what the graph has.</param>
/// <param name="keys">The keys of the import.</param>
/// <param name="nodes">Receives the ids of the nodes.</param>
/// <param name="operationsMax">The number of operations that ends a batch.</param>
/// <param name="applied">Called after each batch.</param>
internal sealed class KeyedWriter(
    IGraphConnection connection, GraphLookup graph, ImportKeys keys, ElementId[] nodes, int operationsMax, Action applied) : IElementWriter
{
    private const string SharedHash = "ffffffffffffffffffffffffffffffff";

    /// <summary>Leaves room in a command for the counter, and for the ends and the type of an edge.</summary>
    private const int EdgeBytesMax = GraphLimits.CommandBytesMax - 1024;

    private readonly List<KeyedRow> _rows = [];
    private ImportRecord? _shared;
    private long _counter;
    private int _operations;
    private long _bytes;
    private int _nodes;

    /// <inheritdoc cref="ImportSummary.Added"/>
    public (long Nodes, long Edges) Added { get; private set; }

    /// <inheritdoc cref="ImportSummary.Matched"/>
    public (long Nodes, long Edges) Matched { get; private set; }

    public async ValueTask AddAsync(ImportFile file, SourceNode node, CancellationToken cancellationToken)
    {
        NodeKey key = keys.KeyOf(file, node);
        node.Properties.TryGet(key.Property, out PropertyValue value);
        PropertyMap properties = node.Properties.Without(key.Property);
        KeyedRow RowOf(PropertyMap part) => new(file, node.Line, new UpsertNode(key.Label, key.Property, value, part)) { Key = key };

        // A node may be as large as a command, so a large one has an upsert for each property.
        bool isLarge = properties.EncodedBytes > ImportWriter.BytesMax;
        string[] labels = [.. node.Labels.Where(label => label != key.Label)];
        await AddAsync(RowOf(isLarge ? PropertyMap.Empty : properties) with { Labels = labels, Number = _nodes++ }, cancellationToken);
        foreach ((string name, PropertyValue part) in isLarge ? properties : PropertyMap.Empty)
        {
            await AddAsync(RowOf(PropertyMap.Of((name, part))), cancellationToken);
        }
    }

    /// <summary>Writes the next of the plan's other ends as a node that has only its key.</summary>
    public ValueTask AddEndAsync(ImportFile file, string end, long line, CancellationToken cancellationToken)
    {
        NodeKey key = keys.KeysOf(file, end, line)[0];
        UpsertNode upsert = new(key.Label, key.Property, PropertyValue.From(key.Text), PropertyMap.Empty);
        return AddAsync(new KeyedRow(file, line, upsert) { Key = key, Number = _nodes++ }, cancellationToken);
    }

    public ValueTask AddAsync(ImportFile file, SourceEdge edge, ElementId from, ElementId to, CancellationToken cancellationToken) =>
        edge.Properties.EncodedBytes <= EdgeBytesMax
            ? AddAsync(new KeyedRow(file, edge.Line, new CreateEdge(from, to, edge.Type, edge.Properties)), cancellationToken)
            : throw ImportException.Refused(file, edge.Line, "an edge of this size needs --add-edges (over HTTP: add-edges=true)");

    public ValueTask EndBatchAsync(CancellationToken cancellationToken) => new(FinishAsync(cancellationToken));

    public async Task FinishAsync(CancellationToken cancellationToken)
    {
        if (_rows.Count > 0)
        {
            await WriteAsync([.. _rows], cancellationToken);
            _rows.Clear();
            (_operations, _bytes) = (0, 0);
            applied();
        }
    }

    /// <summary>Returns a log index from which a state contains all rows.</summary>
    public async Task<ulong> CompleteAsync(CancellationToken cancellationToken) =>
        await (await OpenAsync(cancellationToken)).CompleteAsync(elements: null, cancellationToken);

    private async ValueTask AddAsync(KeyedRow row, CancellationToken cancellationToken)
    {
        long bytes = row.Operation.BodyBytes + (row.Labels.Length * GraphLimits.NameBytesMax);
        if (_operations >= operationsMax || _bytes + bytes > ImportWriter.BytesMax)
        {
            await FinishAsync(cancellationToken);
        }

        _rows.Add(row);
        _operations += 1 + row.Labels.Length;
        _bytes += bytes;
    }

    private async Task<ImportRecord> OpenAsync(CancellationToken cancellationToken)
    {
        while (_shared is null)
        {
            _shared = await ImportRecord.FindAsync(connection, SharedHash, cancellationToken);
            _counter = _shared?.FirstCounter ?? 0;
            await (_shared is null ? ImportRecord.CreateAsync(connection, SharedHash, cancellationToken) : Task.CompletedTask);
        }

        return _shared;
    }

    private async Task WriteAsync(KeyedRow[] rows, CancellationToken cancellationToken)
    {
        while (true)
        {
            List<(GraphOperation Operation, KeyedRow? Row)> batch = await PrepareAsync(rows, cancellationToken);
            GraphOutcome? outcome = batch.Count == 1 ? null
                : await connection.WriteAsync(new GraphCommand([.. batch.Select(static one => one.Operation)]), cancellationToken);
            switch (outcome)
            {
                case null or { IsApplied: true }:
                    Count(rows, batch, outcome);
                    return;
                case { FailedOperation: 0, Error: GraphError.Conflict }:
                    _counter = (await _shared!.ReloadAsync(cancellationToken)).FirstCounter;
                    break;
                case { FailedOperation: 0 }:
                    throw ImportRecord.Gone();

                // A command may rewrite only so much of the existing nodes.
                case { Error: GraphError.TooLarge } when rows.Length > 1:
                    await WriteAsync(rows[..(rows.Length / 2)], cancellationToken);
                    await WriteAsync(rows[(rows.Length / 2)..], cancellationToken);
                    return;
                default:
                    KeyedRow row = batch[outcome.FailedOperation].Row!;
                    throw outcome.Error == GraphError.NotUnique ? ImportException.Refused(row.File, row.Line, row.Key.Ambiguity)
                        : ImportException.Refused(row.File, row.Line, outcome.Error);
            }
        }
    }

    /// <summary>Reads the graph, and returns the operations of a command, each with its row. The first advances the counter.</summary>
    private async Task<List<(GraphOperation Operation, KeyedRow? Row)>> PrepareAsync(KeyedRow[] rows, CancellationToken cancellationToken)
    {
        ElementId shared = (await OpenAsync(cancellationToken)).Id;
        (PropertyValue seen, PropertyValue next) = (PropertyValue.From(_counter), PropertyValue.From(_counter + 1));
        List<(GraphOperation Operation, KeyedRow? Row)> batch =
            [(new CompareAndSetNodeProperty(shared, RecordFormat.CounterOf(0), seen, next), null)];
        GraphOperation?[] matched = rows[0].Operation is UpsertNode
            ? await graph.MatchNodesAsync(rows, cancellationToken)
            : await graph.MatchEdgesAsync(rows, cancellationToken);
        foreach ((GraphOperation? operation, KeyedRow row) in matched.Zip(rows).Where(static one => one.First is not null))
        {
            ElementReference node = ElementReference.CreatedBy(batch.Count);
            batch.AddRange([(operation!, row), .. row.Labels.Select(label => (new AddLabel(node, label), row))]);
        }

        return batch;
    }

    private void Count(KeyedRow[] rows, List<(GraphOperation Operation, KeyedRow? Row)> batch, GraphOutcome? outcome)
    {
        _counter += outcome is null ? 0 : 1;
        if (rows[0].Operation is CreateEdge)
        {
            Added = (Added.Nodes, Added.Edges + batch.Count - 1);
            Matched = (Matched.Nodes, Matched.Edges + rows.Length - (batch.Count - 1));
        }

        for (int i = 1; i < batch.Count; i++)
        {
            if (batch[i] is (UpsertNode, { Number: { } number }))
            {
                nodes[number] = outcome!.Results[i].Element;
                int isNew = outcome.Results[i].Kind == OperationResultKind.Element ? 1 : 0;
                (Added, Matched) = ((Added.Nodes + isNew, Added.Edges), (Matched.Nodes + 1 - isNew, Matched.Edges));
            }
        }
    }
}
