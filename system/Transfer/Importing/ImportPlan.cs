// Reads all files once before anything is applied: a faulty line anywhere leaves the graph as it is. What it keeps is a number for each id:
// nodes are numbered in the order in which they come, and the second reading gives them the same numbers.

using SimGraph.Storage.Graph;

namespace SimGraph.Transfer.Importing;

/// <summary>What the files hold.</summary>
internal sealed class ImportPlan
{
    private const int ReportInterval = 4096;

    /// <summary>Memory for a node besides the characters of its id: a string, a dictionary entry and the new id.</summary>
    private const int NodeBytes = 80;

    private readonly Dictionary<string, int> _numbers = [];
    private readonly List<IndexDefinition> _indexes = [];
    private readonly IProgress<ImportProgress>? _progress;
    private long _idBytesLeft;

    private ImportPlan(long idBytesMax, IProgress<ImportProgress>? progress)
    {
        _idBytesLeft = idBytesMax;
        _progress = progress;
    }

    /// <summary>The indexes to define.</summary>
    public IReadOnlyList<IndexDefinition> Indexes => _indexes;

    /// <summary>Nodes in all files.</summary>
    public int Nodes { get; private set; }

    /// <summary>Edges in all files.</summary>
    public long Edges { get; private set; }

    /// <summary>The files whose edges define the nodes, because no file lists any.</summary>
    public IReadOnlyList<ImportSource> EdgeLists { get; private set; } = [];

    /// <summary>The parts of the files that are not imported.</summary>
    public IReadOnlyList<IgnoredCount> Ignored { get; private set; } = [];

    /// <summary>Reads and checks all files.</summary>
    /// <exception cref="ImportException">What is wrong, and where.</exception>
    public static async Task<ImportPlan> ReadAsync(
        IReadOnlyList<ImportSource> sources, long idBytesMax, IProgress<ImportProgress>? progress, CancellationToken cancellation)
    {
        ImportPlan plan = new(idBytesMax, progress);
        foreach (ImportSource source in sources)
        {
            await source.CheckSignatureAsync(cancellation);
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

    /// <summary>The number of the node with an id.</summary>
    /// <exception cref="ImportException">There is none.</exception>
    public int NumberOf(ImportFile file, string id, long line) => _numbers.TryGetValue(id, out int number)
        ? number
        : throw new ImportException(
            file.Name, line, $"there is no node {Shown(id)}: an edge can only refer to nodes in the files of the same import");

    /// <summary>How messages show an id: an id space comes before it.</summary>
    public static string Shown(string id) => $"'{id.Replace(SourceIds.Separator, '/')}'";

    private ValueTask AddAsync(ImportFile file, SourceNode node)
    {
        if (node.Id is { } id && !_numbers.TryAdd(id, Nodes))
        {
            throw new ImportException(file.Name, node.Line, $"node {Shown(id)} comes twice");
        }

        if (node.Labels.Contains(ImportRecord.Label))
        {
            throw new ImportException(file.Name, node.Line, $"the label {ImportRecord.Label} is reserved for the records of imports");
        }

        _idBytesLeft -= NodeBytes + (sizeof(char) * (node.Id?.Length ?? 0));
        if (_idBytesLeft < 0)
        {
            throw new ImportException(file.Name, node.Line, "the ids of so many nodes need too much memory: use simgraph-server import");
        }

        Nodes = checked(Nodes + 1);
        Report();
        return default;
    }

    private ValueTask AddAsync(ImportFile file, SourceEdge edge)
    {
        NumberOf(file, edge.From, edge.Line);
        NumberOf(file, edge.To, edge.Line);
        Edges++;
        Report();
        return default;
    }

    private void Report()
    {
        if ((Nodes + Edges) % ReportInterval == 0)
        {
            _progress?.Report(new ImportProgress(IsChecking: true, Nodes, Edges, 0, 0));
        }
    }
}
