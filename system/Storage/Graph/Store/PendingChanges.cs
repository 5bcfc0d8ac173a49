// The elements that one command touches, with its changes so far. A command within all limits can name gigabytes of elements, so their
// content is only a cache: when it exceeds a budget, all of it is unloaded, and an element is read again if it is needed again. The tree
// does not change while a command is prepared, so a second read returns the same value.
//
// Loading one element may unload any other. Callers therefore use the content of one element at a time.

using SimGraph.Runtime;
using SimGraph.Runtime.Probes;
using SimGraph.Storage.Lsm;

namespace SimGraph.Storage.Graph;

/// <summary>The elements that a command touches. Reused across commands.</summary>
[LongLived(RetentionReason.Data)]
internal sealed class PendingChanges(LsmTree tree, NameTable names, CommandLimits limits, IProbes probes)
{
    // A rare large command should not make every later Clear walk a large table.
    private const int CapacityKeptMax = 8 * 1024;

    private readonly Dictionary<ElementId, PendingNode> _nodes = [];
    private readonly Dictionary<ElementId, PendingEdge> _edges = [];
    private readonly List<PendingElement> _loaded = [];
    private readonly PairBuffer _key = new();
    private long _loadedBytes;

    public long NodesDelta { get; set; }

    public long EdgesDelta { get; set; }

    /// <summary>The indexes, including the command's changes so far.</summary>
    public IndexSet Indexes { get; set; } = IndexSet.Empty;

    public Dictionary<ElementId, PendingNode>.ValueCollection Nodes => _nodes.Values;

    public Dictionary<ElementId, PendingEdge>.ValueCollection Edges => _edges.Values;

    /// <summary>The stored sizes of the elements that are in memory only as a cache.</summary>
    public IEnumerable<int> CachedSizes => Nodes.Concat<PendingElement>(Edges).Where(element => !IsPinned(element))
        .Select(static element => element.LoadedBytes).Where(static size => size > 0);

    /// <summary>A node that the command deletes, and whose edges are too many to be pending. They are found as it is written.</summary>
    public ElementId? Hub { get; private set; }

    public void Start(IndexSet indexes, ElementId? hub)
    {
        Hub = hub;
        Clear(_nodes);
        Clear(_edges);
        _loaded.Clear();
        _loadedBytes = 0;
        NodesDelta = 0;
        EdgesDelta = 0;
        Indexes = indexes;
    }

    /// <summary>The element, if the command has touched it. It may be deleted or unloaded.</summary>
    public PendingElement? Find(KeySpace space, ElementId id) =>
        space == KeySpace.Node ? _nodes.GetValueOrDefault(id) : _edges.GetValueOrDefault(id);

    public void Add(PendingNode node) => Invariant.Check(_nodes.TryAdd(node.Id, node), "a node is pending once");

    public void Add(PendingEdge edge) => Invariant.Check(_edges.TryAdd(edge.Id, edge), "an edge is pending once");

    /// <summary>Adds an element of the tree that the command has not touched yet, and loads it with its value.</summary>
    public PendingElement AddStored(KeySpace space, ElementId id, ReadOnlySpan<byte> value)
    {
        PendingElement element;
        if (space == KeySpace.Node)
        {
            Add((PendingNode)(element = new PendingNode(id, isStored: true)));
        }
        else
        {
            Add((PendingEdge)(element = new PendingEdge(id, isStored: true)));
        }

        Load(element, value);
        return element;
    }

    /// <summary>Returns the element, and reads it if the command has not touched it. Null if neither has it; it may be unloaded.</summary>
    public async ValueTask<PendingElement?> FindAsync(KeySpace space, ElementId id, CancellationToken cancellation)
    {
        if (Find(space, id) is { } touched)
        {
            return touched;
        }

        LsmValue found = await ReadAsync(space, id, cancellation);
        return found.Found ? AddStored(space, id, found.Value.Span) : null;
    }

    /// <summary>Brings the content of an element into memory, until the next element is loaded.</summary>
    public ValueTask LoadAsync(PendingElement element, CancellationToken cancellation) =>
        element.IsLoaded ? ValueTask.CompletedTask : LoadAgainAsync(element, cancellation);

    private static void Clear<T>(Dictionary<ElementId, T> elements)
    {
        elements.Clear();
        if (elements.Capacity > CapacityKeptMax)
        {
            elements.TrimExcess(0);
        }
    }

    private async ValueTask LoadAgainAsync(PendingElement element, CancellationToken cancellation)
    {
        LsmValue found = await ReadAsync(element.Space, element.Id, cancellation);
        Invariant.Check(found.Found, "the tree does not change while a command is prepared");
        probes.Reachable("graph.element-loaded-again");
        Load(element, found.Value.Span);
    }

    private ValueTask<LsmValue> ReadAsync(KeySpace space, ElementId id, CancellationToken cancellation) =>
        tree.GetAsync(_key.Begin(space).Id(id).KeyMemory, at: null, cancellation);

    private void Load(PendingElement element, ReadOnlySpan<byte> value)
    {
        if (_loadedBytes + value.Length > limits.LoadedBytesMax)
        {
            UnloadAll();
        }

        element.Load(value);
        _loaded.Add(element);
        _loadedBytes += value.Length;
    }

    private bool IsPinned(PendingElement element) =>
        element.IsChanged && element.LoadedBytes >= limits.PinnedElementBytesMin;

    private void UnloadAll()
    {
        foreach (PendingElement element in _loaded)
        {
            if (!IsPinned(element))
            {
                element.Unload(names);
            }
        }

        _loaded.Clear();
        _loadedBytes = 0;
    }
}
