// Each method reads the file from its start, because an import validates the entire file before it changes anything, and then reads it
// again. Reading blocks while the requests to the cluster continue. An upload is instead read ahead between elements (SpoolReader).

using SimGraph.Storage.Graph;
using SimGraph.Transfer.Csv;
using SimGraph.Transfer.EdgeLists;
using SimGraph.Transfer.GraphMl;
using SimGraph.Transfer.Json;

namespace SimGraph.Transfer.Importing;

/// <summary>Reads one file. Elements are returned in file order, identically on every pass.</summary>
internal abstract class ImportSource(ImportFile file)
{
    /// <summary>The type of an edge for which none is given.</summary>
    public const string DefaultType = "edge";

    private readonly IgnoredParts[] _ignoredByPass = [new(), new()];
    private IgnoredParts _ignored = new();

    public ImportFile File => file;

    /// <summary>The parts skipped by the latest node pass and the latest edge pass.</summary>
    public IEnumerable<IgnoredCount> Ignored => _ignoredByPass.SelectMany(static parts => parts.Counts)
        .GroupBy(static part => part.Key, (what, parts) => new IgnoredCount(file.Name, what, parts.Sum(static part => part.Value)));

    /// <summary>Whether its edge endpoints become nodes if no file lists any. Known after the nodes have been read.</summary>
    public bool ImpliesNodes { get; protected set; }

    public static ImportSource Of(ImportFile file, ColumnKinds kinds) => file.Format switch
    {
        FileFormat.JsonLines => new JsonLinesSource(file),
        FileFormat.Csv => new CsvSource(file, kinds),
        FileFormat.GraphMl => new GraphMlSource(file),
        FileFormat.VertexList => new VertexListSource(file),
        _ => new EdgeListSource(file),
    };

    /// <inheritdoc cref="FileSignature.Check"/>
    public async Task CheckSignatureAsync(CancellationToken cancellation)
    {
        await File.RewindAsync(cancellation);
        FileSignature.Check(File);
    }

    /// <inheritdoc cref="Survey"/>
    public Task SurveyAsync(CancellationToken cancellation) => ReadAsync(Survey(), pass: 0, static _ => default, cancellation);

    /// <inheritdoc cref="ReadIndexes"/>
    public async Task<IndexDefinition[]> ReadIndexesAsync(CancellationToken cancellation)
    {
        using Stream? buffers = File.Spool;
        await File.RewindAsync(cancellation);
        return [.. ReadIndexes()];
    }

    public Task ReadNodesAsync(Func<SourceNode, ValueTask> take, CancellationToken cancellation) =>
        ReadAsync(ReadNodes(), pass: 0, take, cancellation);

    /// <summary>Passes an undirected edge to <paramref name="take"/> once for each direction, unless it is a self-loop.</summary>
    public Task ReadEdgesAsync(Func<SourceEdge, ValueTask> take, CancellationToken cancellation) => ReadAsync(
        ReadEdges(), pass: 1, edge => edge.IsUndirected ? TakeBothAsync(edge, take) : take(edge), cancellation);

    /// <summary>Passes both ends of each edge to <paramref name="take"/>, as nodes with the property <c>id</c>.</summary>
    public Task ReadEndsAsync(Func<SourceNode, ValueTask> take, CancellationToken cancellation) => ReadEdgesAsync(
        async edge =>
        {
            await take(EndOf(edge.From, edge.Line));
            await take(EndOf(edge.To, edge.Line));
        },
        cancellation);

    /// <summary>Learns, before the other passes, what only the whole file shows. Yields after each row.</summary>
    /// <exception cref="ImportException">The file is invalid.</exception>
    protected virtual IEnumerable<bool?> Survey() => [];

    /// <summary>The indexes that the file defines.</summary>
    /// <exception cref="ImportException">The file is invalid.</exception>
    protected virtual IEnumerable<IndexDefinition> ReadIndexes() => [];

    /// <summary>Yields the nodes, and null for each skipped element.</summary>
    /// <exception cref="ImportException">The file is invalid.</exception>
    protected abstract IEnumerable<SourceNode?> ReadNodes();

    /// <summary>Yields the edges, and null for each skipped element.</summary>
    /// <exception cref="ImportException">The file is invalid.</exception>
    protected abstract IEnumerable<SourceEdge?> ReadEdges();

    /// <summary>Reports parts that are not imported. Either <see cref="ReadNodes"/> or <see cref="ReadEdges"/> reports each part.</summary>
    /// <param name="what">Describes them, in the plural: "comment lines".</param>
    /// <param name="count">How many there are.</param>
    protected void Ignore(string what, long count = 1) => _ignored.Add(what, count);

    /// <summary>Runs a parser, and converts the exceptions that invalid input can cause into one that names the line.</summary>
    protected T Checked<T>(long line, Func<T> parse)
    {
        try
        {
            return parse();
        }
        catch (Exception exception) when (exception is FormatException or ArgumentException or InvalidOperationException
            or KeyNotFoundException or OverflowException or System.Text.Json.JsonException)
        {
            throw new ImportException(File.Name, line, exception.Message.TrimEnd('.'), exception);
        }
    }

    private async ValueTask TakeBothAsync(SourceEdge edge, Func<SourceEdge, ValueTask> take)
    {
        edge = edge with { Properties = Checked(edge.Line, () => UndirectedEdges.Marked(edge.Properties)) };
        await take(edge);
        if (edge.From != edge.To)
        {
            await take(edge with { From = edge.To, To = edge.From });
        }
    }

    private SourceNode EndOf(string id, long line) =>
        new(id, LabelSet.Empty, Checked(line, () => PropertyMap.Of(("id", PropertyValue.From(id)))), line);

    private async Task ReadAsync<T>(IEnumerable<T?> elements, int pass, Func<T, ValueTask> take, CancellationToken cancellation)
        where T : struct
    {
        _ignoredByPass[pass] = _ignored = new IgnoredParts();
        await File.RewindAsync(cancellation);
        foreach (T? element in elements)
        {
            cancellation.ThrowIfCancellationRequested();
            if (element is { } wanted)
            {
                await take(wanted);
            }

            await File.ReadAheadAsync(cancellation);
        }
    }
}
