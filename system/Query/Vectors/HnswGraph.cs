// Approximate nearest neighbour search in a hierarchical navigable small world graph (Malkov and Yashunin, "Efficient and robust
// approximate nearest neighbor search using Hierarchical Navigable Small World graphs", 2018; algorithms 1, 2, 4 and 5). Every vector is on
// the lowest layer, and one in M of each layer is also on the next. A search descends the sparse layers greedily, then searches the lowest
// more widely.
//
// A vector shared by several nodes is stored once, because duplicates would link only to each other. A vector that no node has any more
// remains as a waypoint: old entries hold most of the long-range links, and repairing the graph around each deletion would lose them. The
// graph therefore degrades over time (IsWorn), and its owner rebuilds it.
//
// The same calls in the same order give the same graph on every machine: layers are a hash of the id, distances are the same bit by bit,
// and ties go to the lower id. Not thread-safe.

using System.Buffers.Binary;
using System.IO.Hashing;
using SimGraph.Storage.Graph;

namespace SimGraph.Query;

/// <summary>Vectors by id, linked so that near ones can be found without a full scan. The caller validates the vectors.</summary>
internal sealed class HnswGraph(VectorIndexOptions options, VectorMeasure measure)
{
    /// <summary>The memory of an entry besides its vector.</summary>
    public const int LinkBytes = 1024;

    private const int LayersMax = 16;
    private const int WaypointsMin = 1000;
    private readonly Dictionary<ElementId, VectorEntry> _nodes = [];
    private readonly Dictionary<float[], VectorEntry> _entries = new(new VectorContent());
    private VectorEntry? _top;
    private int _waypoints;
    private long _searches;

    /// <summary>The number of searchable nodes.</summary>
    public int Count => _nodes.Count;

    /// <summary>The memory of the entries, including waypoints, and of the nodes that share them.</summary>
    public long Bytes =>
        (_entries.Count * (LinkBytes + ((long)sizeof(float) * options.Dimensions))) + ((long)_nodes.Count * SearchBudget.EntryBytes);

    /// <summary>True once most entries are waypoints, which doubles search time and memory.</summary>
    public bool IsWorn => _waypoints > Math.Max(_entries.Count / 2, WaypointsMin);

    public bool Has(ElementId node) => _nodes.ContainsKey(node);

    /// <summary>Sets or replaces the vector of a node.</summary>
    public void Set(ElementId node, float[] vector)
    {
        Remove(node);
        if (!_entries.TryGetValue(vector, out VectorEntry? entry))
        {
            entry = new VectorEntry(vector, measure.LengthOf(vector), CountLayers(node));
            Insert(entry);
            _entries.Add(vector, entry);
        }
        else if (entry.Nodes.Count == 0)
        {
            _waypoints--;
        }

        entry.Nodes.Add(node);
        _nodes.Add(node, entry);
    }

    public void Remove(ElementId node)
    {
        if (_nodes.Remove(node, out VectorEntry? entry))
        {
            entry.Nodes.Remove(node);
            _waypoints += entry.Nodes.Count == 0 ? 1 : 0;
        }
    }

    /// <summary>Finds the approximate nearest nodes; more candidates improve recall.</summary>
    public List<NearNode> Search(float[] vector, int count, int candidates, CancellationToken cancellation)
    {
        if (Count <= candidates)
        {
            return SearchAll(vector, count, cancellation);
        }

        VectorEntry target = Target(vector);
        List<NearNode> found = List(
            SearchLayer(target, Descend(target, 1, cancellation), candidates, 0, withWaypoints: false, cancellation), count);

        // HNSW does not guarantee that every entry is reachable.
        return found.Count < count ? SearchAll(vector, count, cancellation) : found;
    }

    /// <summary>Finds the exact nearest nodes by a full scan.</summary>
    public List<NearNode> SearchAll(float[] vector, int count, CancellationToken cancellation)
    {
        VectorEntry target = Target(vector);
        var nearest = new NearestCandidates(count);
        foreach (VectorEntry entry in _entries.Values)
        {
            cancellation.ThrowIfCancellationRequested();
            if (entry.Nodes.Count > 0)
            {
                nearest.Add(Measure(target, entry));
            }
        }

        return List(nearest.Take(), count);
    }

    private static List<NearNode> List(Candidate[] found, int count) =>
    [
        .. found
            .SelectMany(candidate => candidate.Entry.Nodes.Take(count).Select(node => new NearNode(node, candidate.Distance)))
            .OrderBy(static near => near.Distance)
            .ThenBy(static near => near.Node)
            .Take(count),
    ];

    private void Insert(VectorEntry entry)
    {
        if (_top is null)
        {
            _top = entry;
            return;
        }

        Candidate[] near = Descend(entry, entry.Links.Length, CancellationToken.None);
        for (int layer = Math.Min(entry.Links.Length, _top.Links.Length) - 1; layer >= 0; layer--)
        {
            near = SearchLayer(entry, near, options.EfConstruction, layer, withWaypoints: true, CancellationToken.None);
            entry.Links[layer] = Choose(near, options.Links);
            foreach (VectorEntry neighbour in entry.Links[layer])
            {
                Link(neighbour, entry, layer);
            }
        }

        _top = entry.Links.Length > _top.Links.Length ? entry : _top;
    }

    /// <summary>
    /// Promotes one in M entries to each next layer. Uses integer arithmetic, because logarithms differ between machines.
    /// </summary>
    private int CountLayers(ElementId id)
    {
        Span<byte> bytes = stackalloc byte[sizeof(ulong)];
        BinaryPrimitives.WriteUInt64LittleEndian(bytes, id.Value);
        ulong hash = XxHash3.HashToUInt64(bytes, options.Seed);
        ulong links = (ulong)options.Links;
        int layers = 1;
        while (layers < LayersMax && hash % links == 0)
        {
            hash /= links;
            layers++;
        }

        return layers;
    }

    private VectorEntry Target(float[] vector) => new(vector, measure.LengthOf(vector), 0);

    private Candidate Measure(VectorEntry from, VectorEntry to) => new(to, measure.Between(from, to));

    /// <summary>Descends greedily from the top layer to layer <paramref name="lowest"/>.</summary>
    private Candidate[] Descend(VectorEntry target, int lowest, CancellationToken cancellation)
    {
        Candidate[] nearest = [Measure(target, _top!)];
        for (int layer = _top!.Links.Length - 1; layer >= lowest; layer--)
        {
            nearest = SearchLayer(target, nearest, 1, layer, withWaypoints: true, cancellation);
        }

        return nearest;
    }

    /// <summary>Algorithm 2: expands the nearest candidates for as long as they can improve the kept results.</summary>
    private Candidate[] SearchLayer(
        VectorEntry target, Candidate[] starts, int candidates, int layer, bool withWaypoints, CancellationToken cancellation)
    {
        _searches++;
        var open = new PriorityQueue<Candidate, Candidate>();
        var nearest = new NearestCandidates(candidates);
        foreach (Candidate start in starts)
        {
            Visit(start);
        }

        while (open.TryDequeue(out Candidate next, out _) && !nearest.IsFartherThanAll(next))
        {
            cancellation.ThrowIfCancellationRequested();
            foreach (VectorEntry neighbour in next.Entry.Links[layer])
            {
                if (neighbour.VisitedBy != _searches)
                {
                    Visit(Measure(target, neighbour));
                }
            }
        }

        return nearest.Take();

        void Visit(Candidate candidate)
        {
            candidate.Entry.VisitedBy = _searches;
            if (!nearest.IsFartherThanAll(candidate))
            {
                open.Enqueue(candidate, candidate);
                if (withWaypoints || candidate.Entry.Nodes.Count > 0)
                {
                    nearest.Add(candidate);
                }
            }
        }
    }

    /// <summary>
    /// Algorithm 4: prefers candidates that are nearer to the origin of the links than to any candidate already chosen, so that links point
    /// in all directions. Remaining slots are filled with the nearest other candidates.
    /// </summary>
    private List<VectorEntry> Choose(IEnumerable<Candidate> near, int count)
    {
        var chosen = new List<Candidate>(count);
        var others = new List<Candidate>();
        foreach (Candidate candidate in near)
        {
            if (chosen.Count == count)
            {
                break;
            }

            (IsShadowedByAny(candidate, chosen) ? others : chosen).Add(candidate);
        }

        return [.. chosen.Concat(others).Take(count).Select(static candidate => candidate.Entry)];
    }

    private void Link(VectorEntry from, VectorEntry to, int layer)
    {
        List<VectorEntry> links = from.Links[layer];
        links.Add(to);
        int most = layer == 0 ? 2 * options.Links : options.Links;
        if (links.Count > most)
        {
            from.Links[layer] = Choose(links.Select(one => Measure(from, one)).Order(), most);
        }
    }

    private bool IsShadowedByAny(Candidate candidate, List<Candidate> nearer)
    {
        foreach (Candidate one in nearer)
        {
            if (measure.Between(candidate.Entry, one.Entry) <= candidate.Distance)
            {
                return true;
            }
        }

        return false;
    }
}
