// Reads all files once before anything is applied, so an invalid line anywhere leaves the graph unchanged. It keeps only a number for each
// id: nodes are numbered in file order, and the second pass assigns the same numbers.

using SimGraph.Storage.Graph;
using SimGraph.Transfer.Csv;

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
    private readonly HashSet<NodeKey> _nodeKeys = [];
    private readonly List<(ImportFile File, string Id, long Line)> _otherEnds = [];
    private readonly ImportKeys? _keys;
    private readonly IProgress<ImportProgress>? _progress;
    private long _idBytesLeft;

    private ImportPlan(IReadOnlyList<ImportFile> files, ImportKeys? keys, long idBytesMax, IProgress<ImportProgress>? progress)
    {
        Sources = [.. files.Select(file => ImportSource.Of(file, Kinds))];
        _keys = keys;
        _indexes.AddRange(keys?.Indexes ?? []);
        _idBytesLeft = idBytesMax;
        _progress = progress;
    }

    public IReadOnlyList<ImportSource> Sources { get; }

    public ColumnKinds Kinds { get; } = new();

    /// <summary>The indexes that the files define, and those of the keys.</summary>
    public IReadOnlyList<IndexDefinition> Indexes => _indexes;

    /// <summary>For each key, the first value that an index would refuse.</summary>
    public IReadOnlyDictionary<IndexDefinition, (ImportFile File, long Line)> LongValues => _longValues;

    /// <summary>The keys of the nodes in the files.</summary>
    public IReadOnlySet<NodeKey> NodeKeys => _nodeKeys;

    /// <summary>The ends of edges that are no id in the files, and so name a node by its key. Their numbers follow the nodes.</summary>
    public IReadOnlyList<(ImportFile File, string Id, long Line)> OtherEnds => _otherEnds;

    /// <summary>Whether a release with records of version 3 reads a file differently, and so has other batches.</summary>
    public bool DiffersFromVersion3 => Sources.Any(static source => source is CsvSource { DiffersFromVersion3: true });

    /// <summary>The number of nodes in all files.</summary>
    public int Nodes { get; private set; }

    /// <summary>The number of edges in all files.</summary>
    public long Edges { get; private set; }

    /// <summary>The files whose edges define the nodes, because no file lists any and there is no key.</summary>
    public IReadOnlyList<ImportSource> EdgeLists { get; private set; } = [];

    /// <summary>The parts of the files that are not imported.</summary>
    public IReadOnlyList<IgnoredCount> Ignored { get; private set; } = [];

    /// <summary>Reads and checks all files.</summary>
    /// <exception cref="ImportException">A file is invalid; the message gives the reason and the line.</exception>
    public static async Task<ImportPlan> ReadAsync(
        IReadOnlyList<ImportFile> files, ImportKeys? keys, long idBytesMax, IProgress<ImportProgress>? progress,
        CancellationToken cancellation)
    {
        ImportPlan plan = new(files, keys, idBytesMax, progress);
        IReadOnlyList<ImportSource> sources = plan.Sources;
        foreach (ImportSource source in sources)
        {
            await source.CheckSignatureAsync(cancellation);
            await source.SurveyAsync(cancellation);
        }

        plan.Kinds.Decide();
        foreach (ImportSource source in sources)
        {
            plan._indexes.AddRange(await source.ReadIndexesAsync(cancellation));
            await source.ReadNodesAsync(node => plan.AddAsync(source.File, node), cancellation);
        }

        plan.EdgeLists = plan.Nodes == 0 && keys is null ? [.. sources.Where(static source => source.ImpliesNodes)] : [];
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

    /// <summary>Returns the number of the node with an id.</summary>
    /// <exception cref="ImportException">No node has this id.</exception>
    public int NumberOf(ImportFile file, string id, long line) => _numbers.TryGetValue(id, out int number)
        ? number
        : throw new ImportException(
            file.Name, line,
            $"there is no node {Shown(id)} in the files of this import: to refer to a node of the graph, name the property that "
                + "identifies it with --key (over HTTP: key)");

    /// <summary>Formats an id for messages, prefixed by its id space.</summary>
    public static string Shown(string id) => $"'{id.Replace(SourceIds.Separator, '/')}'";

    private ValueTask AddAsync(ImportFile file, SourceNode node)
    {
        if (node.Id is { } id && !_numbers.TryAdd(id, Nodes))
        {
            throw new ImportException(file.Name, node.Line, $"node {Shown(id)} is duplicated");
        }

        if (_keys?.KeyOf(file, node) is { } key)
        {
            Reserve(file, node.Line, _nodeKeys.Add(key) ? key.Text : throw new ImportException(
                file.Name, node.Line, $"an earlier row also has {key}: merge the rows, or name a key that identifies them"));
        }

        NoteLongValues(ElementKind.Node, node.Properties, file, node.Line);
        Reserve(file, node.Line, node.Id);
        Nodes = checked(Nodes + 1);
        Report();
        return default;
    }

    private ValueTask AddAsync(ImportFile file, SourceEdge edge)
    {
        foreach (string end in (ReadOnlySpan<string>)[edge.From, edge.To])
        {
            if (_keys is not null && _numbers.TryAdd(end, Nodes + _otherEnds.Count))
            {
                Reserve(file, edge.Line, end);
                _otherEnds.Add((file, end, edge.Line));
            }

            NumberOf(file, end, edge.Line);
        }

        NoteLongValues(ElementKind.Edge, edge.Properties, file, edge.Line);
        Edges++;
        Report();
        return default;
    }

    private void Reserve(ImportFile file, long line, string? id)
    {
        int bytes = NodeBytes + (sizeof(char) * (id?.Length ?? 0));
        file.Memory?.Lease.Reserve(bytes);
        _idBytesLeft -= bytes;
        if (_idBytesLeft < 0)
        {
            throw new ImportException(file.Name, line, "the ids of this many nodes need too much memory: use simgraph-server import");
        }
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
