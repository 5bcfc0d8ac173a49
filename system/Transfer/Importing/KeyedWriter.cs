// Makes the graph contain the rows of an import with a key. A node is an upsert, and an edge is created unless the graph has it
// (EdgeMatcher). Writing the rows twice therefore changes nothing, and an import needs no record of its progress. All nodes are checked
// before the first is written, and then all edges, so that an unclear row does not stop the import halfway through them.
//
// What a batch writes depends on reads, which no command can repeat. So all imports with a key share one record, and each batch advances
// its counter by compare-and-set. If another batch was applied since the reads, this one fails as a whole, and is prepared again. That also
// rejects a request that an interrupted import has left in flight.

using SimGraph.Storage.Graph;

namespace SimGraph.Transfer.Importing;

/// <summary>Matches nodes and edges with the graph, and writes them, one batch at a time. Not thread-safe.</summary>
/// <param name="connection">Writes the batches.</param>
/// <param name="graph">Finds the nodes that the graph has.</param>
/// <param name="edges">Finds the edges that it has.</param>
/// <param name="keys">The keys of the import.</param>
/// <param name="nodes">Receives the ids of the nodes.</param>
/// <param name="operationsMax">The number of operations that ends a batch.</param>
/// <param name="finished">Called after each batch.</param>
internal sealed class KeyedWriter(
    IGraphConnection connection, GraphLookup graph, EdgeMatcher edges, ImportKeys keys, ElementId[] nodes, int operationsMax,
    Action finished) : IElementWriter
{
    /// <summary>Leaves room in a command for the counter.</summary>
    private const int EdgeBytesMax = GraphLimits.CommandBytesMax - 2048;

    private readonly List<KeyedRow> _rows = [];
    private ImportRecord? _shared;
    private ElementId? _firstAdded;
    private long _counter;
    private int _operations;
    private long _bytes;
    private int _nodes;
    private int _edges;
    private KeyedPass _pass;

    /// <inheritdoc cref="ImportSummary.Added"/>
    public (long Nodes, long Edges) Added { get; private set; }

    /// <summary>The nodes and edges of the last pass that the graph had.</summary>
    public (long Nodes, long Edges) Matched => (_nodes - Added.Nodes, _edges - Added.Edges);

    /// <summary>Reads the counter. Must precede every read on which a batch depends.</summary>
    public async Task StartAsync(CancellationToken cancellationToken)
    {
        _shared = await ImportRecord.FindAsync(connection, ImportRecord.SharedHash, cancellationToken);
        _counter = _shared?.FirstCounter ?? 0;
    }

    /// <summary>Begins again with the first node or the first edge.</summary>
    public void Begin(KeyedPass pass, ElementKind kind) => (_pass, _nodes, _edges) = (pass, kind == ElementKind.Node ? 0 : _nodes, 0);

    public async ValueTask AddAsync(ImportFile file, SourceNode node, CancellationToken cancellationToken)
    {
        NodeKey key = keys.KeyOf(file, node);
        node.Properties.TryGet(key.Property, out PropertyValue value);
        PropertyMap properties = node.Properties.Without(key.Property);
        KeyedRow RowOf(PropertyMap part) =>
            new(file, node.Line) { Operations = [new UpsertNode(key.Label, key.Property, value, part)], Key = key };

        // A node may be as large as a command, so a large one has an upsert for each property.
        bool isLarge = properties.EncodedBytes > ImportWriter.BytesMax;
        string[] labels = [.. node.Labels.Where(label => label != key.Label)];
        await AddAsync(RowOf(isLarge ? PropertyMap.Empty : properties) with { Labels = labels, Number = _nodes++ }, [], cancellationToken);
        foreach ((string name, PropertyValue part) in isLarge && _pass == KeyedPass.Write ? properties : PropertyMap.Empty)
        {
            await AddAsync(RowOf(PropertyMap.Of((name, part))), [], cancellationToken);
        }
    }

    /// <summary>Writes the next of the plan's other ends as a node that has only its key.</summary>
    public ValueTask AddEndAsync(ImportFile file, string end, long line, CancellationToken cancellationToken)
    {
        NodeKey key = keys.KeysOf(file, end, line)[0];
        UpsertNode upsert = new(key.Label, key.Property, PropertyValue.From(key.Text), PropertyMap.Empty);
        return AddAsync(new KeyedRow(file, line) { Operations = [upsert], Key = key, Number = _nodes++ }, [], cancellationToken);
    }

    public ValueTask AddAsync(ImportFile file, SourceEdge edge, ElementId from, ElementId to, CancellationToken cancellationToken)
    {
        int number = _edges++;
        GraphOperation[] updates = keys.Edges == EdgeRule.Update ? EdgeMatcher.UpdatesOf(from, edge.Properties) : [];
        if (Math.Max(edge.Properties.EncodedBytes, updates.Sum(static update => update.BodyBytes + 1)) > EdgeBytesMax)
        {
            throw new ImportException(file.Name, edge.Line, "an edge of this size needs --edges add (over HTTP: edges=add)");
        }

        // A node that this import has added has no edges yet.
        bool isNew = _pass != KeyedPass.Write && (from >= _firstAdded || to >= _firstAdded);
        return isNew || edges.IsMatched(number) ? default : AddAsync(
            new KeyedRow(file, edge.Line) { Operations = [new CreateEdge(from, to, edge.Type, edge.Properties)], Number = number }, updates,
            cancellationToken);
    }

    public ValueTask EndBatchAsync(CancellationToken cancellationToken) => new(FinishAsync(cancellationToken));

    public async Task FinishAsync(CancellationToken cancellationToken)
    {
        if (_rows.Count > 0)
        {
            await (_pass == KeyedPass.Write ? WriteAsync([.. _rows], cancellationToken) : MatchAsync([.. _rows], cancellationToken));
            _rows.Clear();
            (_operations, _bytes) = (0, 0);
            finished();
        }
    }

    /// <summary>Returns a log index from which a state contains all rows.</summary>
    public async Task<ulong> CompleteAsync(CancellationToken cancellationToken) =>
        await (await OpenAsync(cancellationToken)).CompleteAsync(elements: null, cancellationToken);

    /// <summary>Adds a row, with room for the updates that may take its place.</summary>
    private async ValueTask AddAsync(KeyedRow row, GraphOperation[] updates, CancellationToken cancellationToken)
    {
        long bytes = row.Operations.Concat(updates).Sum(static one => one.BodyBytes) + (row.Labels.Length * GraphLimits.NameBytesMax);
        if (_operations >= operationsMax || _bytes + bytes > ImportWriter.BytesMax)
        {
            await FinishAsync(cancellationToken);
        }

        _rows.Add(row);
        _operations += 1 + row.Labels.Length + updates.Length;
        _bytes += bytes;
    }

    private async Task<ImportRecord> OpenAsync(CancellationToken cancellationToken)
    {
        while (_shared is null)
        {
            _shared = await ImportRecord.FindAsync(connection, ImportRecord.SharedHash, cancellationToken);
            await (_shared is null ? ImportRecord.CreateAsync(connection, ImportRecord.SharedHash, cancellationToken) : Task.CompletedTask);
        }

        return _shared;
    }

    private Task MatchAsync(KeyedRow[] rows, CancellationToken cancellationToken) => rows[0].Key is null
        ? edges.MatchAsync(rows, _pass, cancellationToken)
        : graph.MatchNodesAsync(rows, _pass, cancellationToken);

    private async Task WriteAsync(KeyedRow[] rows, CancellationToken cancellationToken)
    {
        while (true)
        {
            List<(GraphOperation Operation, KeyedRow? Row)> batch = await PrepareAsync(rows, cancellationToken);
            GraphOutcome? outcome = batch.Count == 1 ? null
                : await connection.WriteAsync(new GraphCommand([.. batch.Select(static one => one.Operation)]), cancellationToken);
            switch (outcome)
            {
                case null:
                    return;
                case { IsApplied: true }:
                    Count(batch, outcome);
                    return;
                case { FailedOperation: 0, Error: GraphError.Conflict }:
                    _counter = (await _shared!.ReloadAsync(cancellationToken)).FirstCounter;
                    edges.IsOutdated = true;
                    break;
                case { FailedOperation: 0 }:
                    throw ImportRecord.Gone();

                // A command may rewrite only so much of the existing elements.
                case { Error: GraphError.TooLarge } when rows.Length > 1:
                    await WriteAsync(rows[..(rows.Length / 2)], cancellationToken);
                    await WriteAsync(rows[(rows.Length / 2)..], cancellationToken);
                    return;
                default:
                    KeyedRow row = batch[outcome.FailedOperation].Row!;
                    throw outcome.Error == GraphError.NotUnique ? row.Refusal(_pass, row.Key!.Value.Ambiguity)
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
        await MatchAsync(rows, cancellationToken);
        foreach (KeyedRow row in rows)
        {
            ElementReference node = ElementReference.CreatedBy(batch.Count);
            GraphOperation[] operations = [.. row.Operations, .. row.Labels.Select(label => new AddLabel(node, label))];
            batch.AddRange(operations.Select(operation => (operation, (KeyedRow?)row)));
        }

        return batch;
    }

    private void Count(List<(GraphOperation Operation, KeyedRow? Row)> batch, GraphOutcome outcome)
    {
        _counter++;
        for (int i = 1; i < batch.Count; i++)
        {
            OperationResult result = outcome.Results[i];
            if (batch[i].Operation is CreateEdge)
            {
                Added = (Added.Nodes, Added.Edges + 1);
                edges.NoteWritten(result.Element.LogIndex);
            }
            else if (batch[i] is (UpsertNode, { Number: { } number }))
            {
                nodes[number] = result.Element;
                if (result.Kind == OperationResultKind.Element)
                {
                    Added = (Added.Nodes + 1, Added.Edges);
                    _firstAdded ??= result.Element;
                }
            }
        }
    }
}
