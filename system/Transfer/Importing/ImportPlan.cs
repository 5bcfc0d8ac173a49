// Reads all files once before anything is applied, so an invalid line anywhere leaves the graph unchanged. It keeps only a number for each
// id: nodes are numbered in file order, and the second pass assigns the same numbers.

using SimGraph.Storage.Graph;

namespace SimGraph.Transfer.Importing;

/// <summary>The validated contents of the files to import.</summary>
internal sealed class ImportPlan
{
    private const int ReportInterval = 4096;

    /// <summary>Memory per node in addition to the characters of its id: a string, a dictionary entry and the new id.</summary>
    private const int NodeBytes = 80;

    private readonly Dictionary<string, int> _numbers = [];
    private readonly List<IndexDefinition> _indexes = [];
    private readonly SortedDictionary<IndexDefinition, (ImportFile File, long Line)> _longValues = [];
    private readonly IReadOnlyList<ImportSource> _sources;
    private readonly IProgress<ImportProgress>? _progress;
    private long _idBytesLeft;

    private ImportPlan(IReadOnlyList<ImportSource> sources, long idBytesMax, IProgress<ImportProgress>? progress)
    {
        _sources = sources;
        _idBytesLeft = idBytesMax;
        _progress = progress;
    }

    public IReadOnlyList<IndexDefinition> Indexes => _indexes;

    /// <summary>For each key, the first value that an index would refuse.</summary>
    public IReadOnlyDictionary<IndexDefinition, (ImportFile File, long Line)> LongValues => _longValues;

    public NodeSample Sample { get; } = new();

    /// <summary>The number of nodes in all files.</summary>
    public int Nodes { get; private set; }

    /// <summary>The number of edges in all files.</summary>
    public long Edges { get; private set; }

    /// <summary>The files whose edges define the nodes, because no file lists any.</summary>
    public IReadOnlyList<ImportSource> EdgeLists { get; private set; } = [];

    /// <summary>The parts of the files that are not imported.</summary>
    public IReadOnlyList<IgnoredCount> Ignored { get; private set; } = [];

    /// <summary>Reads and checks all files.</summary>
    /// <exception cref="ImportException">A file is invalid; the message gives the reason and the line.</exception>
    public static async Task<ImportPlan> ReadAsync(
        IReadOnlyList<ImportSource> sources, long idBytesMax, IProgress<ImportProgress>? progress, CancellationToken cancellation)
    {
        ImportPlan plan = new(sources, idBytesMax, progress);
        foreach (ImportSource source in sources)
        {
            await source.CheckSignatureAsync(cancellation);
            await source.SurveyAsync(cancellation);
            plan._indexes.AddRange(await source.ReadIndexesAsync(cancellation));
            await source.ReadNodesAsync(node => plan.AddAsync(source.File, node), cancellation);
        }

        plan.EdgeLists = plan.Nodes == 0 ? [.. sources.Where(static source => source.ImpliesNodes)] : [];
        foreach (ImportSource source in plan.EdgeLists)
        {
            await source.ReadEndsAsync(end => plan._numbers.ContainsKey(end.Id!) ? default : plan.AddAsync(source.File, end), cancellation);
        }

        foreach (ImportSource source in sources)
        {
            await source.ReadEdgesAsync(edge => plan.AddAsync(source.File, edge), cancellation);
        }

        plan.Ignored = [.. sources.SelectMany(static source => source.Ignored)];
        return plan;
    }

    /// <summary>Reads the nodes again. One that only edges define is visited once for each of them.</summary>
    public async Task VisitNodesAsync(Action<ImportFile, SourceNode> visit, CancellationToken cancellation)
    {
        foreach (ImportSource source in _sources)
        {
            ValueTask VisitAsync(SourceNode node)
            {
                visit(source.File, node);
                return default;
            }

            await (EdgeLists.Contains(source)
                ? source.ReadEndsAsync(VisitAsync, cancellation)
                : source.ReadNodesAsync(VisitAsync, cancellation));
        }
    }

    /// <summary>Returns the number of the node with an id.</summary>
    /// <exception cref="ImportException">No node has this id.</exception>
    public int NumberOf(ImportFile file, string id, long line) => _numbers.TryGetValue(id, out int number)
        ? number
        : throw new ImportException(
            file.Name, line, $"there is no node {Shown(id)}: an edge can only refer to nodes in the files of the same import");

    /// <summary>Formats an id for messages, prefixed by its id space.</summary>
    public static string Shown(string id) => $"'{id.Replace(SourceIds.Separator, '/')}'";

    private ValueTask AddAsync(ImportFile file, SourceNode node)
    {
        if (node.Id is { } id && !_numbers.TryAdd(id, Nodes))
        {
            throw new ImportException(file.Name, node.Line, $"node {Shown(id)} is duplicated");
        }

        Sample.Add(node);
        NoteLongValues(ElementKind.Node, node.Properties, file, node.Line);
        int bytes = NodeBytes + (sizeof(char) * (node.Id?.Length ?? 0));
        file.Memory?.Lease.Reserve(bytes);
        _idBytesLeft -= bytes;
        if (_idBytesLeft < 0)
        {
            throw new ImportException(file.Name, node.Line, "the ids of this many nodes need too much memory: use simgraph-server import");
        }

        Nodes = checked(Nodes + 1);
        Report();
        return default;
    }

    private ValueTask AddAsync(ImportFile file, SourceEdge edge)
    {
        NumberOf(file, edge.From, edge.Line);
        NumberOf(file, edge.To, edge.Line);
        NoteLongValues(ElementKind.Edge, edge.Properties, file, edge.Line);
        Edges++;
        Report();
        return default;
    }

    private void NoteLongValues(ElementKind kind, PropertyMap properties, ImportFile file, long line)
    {
        for (int i = 0; i < properties.Count; i++)
        {
            (string key, PropertyValue value) = properties[i];
            if (!IndexDefinition.Accepts(value) && _longValues.TryAdd(new IndexDefinition(kind, key), (file, line)))
            {
                file.Memory?.Lease.Reserve(NodeBytes + (sizeof(char) * key.Length));
            }
        }
    }

    private void Report()
    {
        if ((Nodes + Edges) % ReportInterval == 0)
        {
            _progress?.Report(new ImportProgress(IsChecking: true, Nodes, Edges, 0, 0));
        }
    }
}
