// Each method reads the file from its start: an import checks the whole file before it changes anything, and then reads it again. Reading
// blocks, while the requests to the cluster continue. An upload is read ahead between two elements instead (SpoolReader).

using SimGraph.Storage.Graph;
using SimGraph.Transfer.Csv;
using SimGraph.Transfer.EdgeLists;
using SimGraph.Transfer.GraphMl;
using SimGraph.Transfer.Json;

namespace SimGraph.Transfer.Importing;

/// <summary>Reads one file. What it returns is in the order of the file, and the same each time.</summary>
internal abstract class ImportSource(ImportFile file)
{
    /// <summary>Type of an edge for which nothing says another one.</summary>
    public const string DefaultType = "edge";

    private readonly IgnoredParts[] _ignoredByPass = [new(), new()];
    private IgnoredParts _ignored = new();

    /// <summary>The file.</summary>
    public ImportFile File => file;

    /// <summary>What the latest reading of the nodes and the latest reading of the edges have skipped.</summary>
    public IEnumerable<IgnoredCount> Ignored => _ignoredByPass.SelectMany(static parts => parts.Counts)
        .GroupBy(static part => part.Key, (what, parts) => new IgnoredCount(file.Name, what, parts.Sum(static part => part.Value)));

    /// <summary>Whether the ends of its edges become nodes if no file has any. It is known after the nodes have been read.</summary>
    public bool ImpliesNodes { get; protected set; }

    /// <summary>Whether the first version of the readers found other content in the file, and so made other batches.</summary>
    public virtual bool DiffersFromFirstReader => false;

    /// <summary>Makes the reader for a file.</summary>
    public static ImportSource Of(ImportFile file) => file.Format switch
    {
        FileFormat.JsonLines => new JsonLinesSource(file),
        FileFormat.Csv => new CsvSource(file),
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

    /// <inheritdoc cref="ReadIndexes"/>
    public async Task<IndexDefinition[]> ReadIndexesAsync(CancellationToken cancellation)
    {
        using Stream? buffers = File.Spool;
        await File.RewindAsync(cancellation);
        return [.. ReadIndexes()];
    }

    /// <summary>Hands over each node.</summary>
    public Task ReadNodesAsync(Func<SourceNode, ValueTask> take, CancellationToken cancellation) =>
        ReadAsync(ReadNodes(), pass: 0, take, cancellation);

    /// <summary>Hands over each edge.</summary>
    public Task ReadEdgesAsync(Func<SourceEdge, ValueTask> take, CancellationToken cancellation) =>
        ReadAsync(ReadEdges(), pass: 1, take, cancellation);

    /// <summary>Passes both ends of each edge to <paramref name="take"/>, as nodes with the property <c>id</c>.</summary>
    public Task ReadEndsAsync(Func<SourceNode, ValueTask> take, CancellationToken cancellation) => ReadEdgesAsync(
        async edge =>
        {
            await take(EndOf(edge.From, edge.Line));
            await take(EndOf(edge.To, edge.Line));
        },
        cancellation);

    /// <summary>The indexes that the file defines.</summary>
    /// <exception cref="ImportException">The file is faulty.</exception>
    protected virtual IEnumerable<IndexDefinition> ReadIndexes() => [];

    /// <summary>The nodes, and null for each element that is skipped.</summary>
    /// <exception cref="ImportException">The file is faulty.</exception>
    protected abstract IEnumerable<SourceNode?> ReadNodes();

    /// <summary>The edges, and null for each element that is skipped.</summary>
    /// <exception cref="ImportException">The file is faulty.</exception>
    protected abstract IEnumerable<SourceEdge?> ReadEdges();

    /// <summary>Reports parts that are not imported. Either <see cref="ReadNodes"/> or <see cref="ReadEdges"/> reports each part.</summary>
    /// <param name="what">Describes them, in the plural: "comment lines".</param>
    /// <param name="count">How many there are.</param>
    protected void Ignore(string what, long count = 1) => _ignored.Add(what, count);

    /// <summary>Calls a parser; what a wrong value can make it throw becomes one exception that names the line.</summary>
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
