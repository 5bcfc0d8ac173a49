// One half of a search from both ends: a breadth-first search from the start nodes, or against the edges from the end nodes. It advances by
// one page of edges at a time, so a node with a million edges does not hold up the other half.
//
// Until its origins are listed, a side cannot advance. It then has radius 0, and recognizes an origin by reading the node.

using System.Runtime.InteropServices;
using SimGraph.Storage.Graph;

namespace SimGraph.Query;

/// <summary>The nodes around the start nodes, or around the end nodes, of paths.</summary>
internal sealed class PathSide(ElementReader reader, EdgeStep step, ElementFilter origins, bool isBackward)
{
    // Finding the edges of a node costs about as much as reading this many.
    private const int EdgesPerSeek = 32;

    private readonly Dictionary<ElementId, Link> _links = [];
    private List<ElementId> _next = [];
    private int _expanded;
    private NeighbourRange? _page;
    private long _edgesRead;

    /// <summary>Receives each followed edge, with its nodes in the order of a path. Null if one shortest path per node is enough.</summary>
    public Action<PathSide, ElementId, ElementId, ElementId>? OnEdge { get; init; }

    public bool IsListed { get; private set; }

    /// <summary>All nodes within this many edges of an origin are known.</summary>
    public int Radius { get; private set; }

    /// <summary>The nodes at the radius, in the order in which they were reached.</summary>
    public List<ElementId> Level { get; private set; } = [];

    /// <summary>The nodes one edge beyond the radius that were reached so far.</summary>
    public List<ElementId> Next => _next;

    public int Count => _links.Count;

    public bool IsExhausted => IsListed && Level.Count == 0;

    /// <summary>A lower bound for the whole cost of the next level, in edges.</summary>
    public long Cost => IsListed ? ((long)Level.Count * EdgesPerSeek) + _edgesRead : long.MaxValue;

    private EdgeDirection Direction => !isBackward || step.Direction == EdgeDirection.Both ? step.Direction
        : step.Direction == EdgeDirection.Outgoing ? EdgeDirection.Incoming
        : EdgeDirection.Outgoing;

    /// <summary>Lists the origins, unless that takes more than this many reads.</summary>
    public async Task TryListAsync(long readsMax)
    {
        if (IsListed || await StartElements.TryChooseAsync(reader, origins, readsMax) is not { } elements)
        {
            return;
        }

        await elements.ReadAsync(node =>
        {
            Charge(1);
            _links.Add(node.Id, new Link(0, Level.Count, default, default));
            Level.Add(node.Id);
            return ValueTask.FromResult(true);
        });
        IsListed = true;
    }

    /// <summary>Returns the distance of a node from the origins; null if it is beyond the radius.</summary>
    public async ValueTask<int?> DistanceAsync(ElementId node) => IsListed
        ? _links.TryGetValue(node, out Link link) && link.Distance <= Radius ? link.Distance : null
        : await reader.SelectsAsync(origins, new GraphElement(await reader.NodeAsync(node), null)) ? 0 : null;

    /// <summary>The position of a node in its level. Origins are in the order of their ids, whether they are listed or not.</summary>
    public ulong RankOf(ElementId node) => Radius == 0 ? node.Value : (ulong)_links[node].Rank;

    public async ValueTask<bool> IsPassableAsync(ElementId node) =>
        step.Through is not { } through || through.IsMetBy(new GraphElement(await reader.NodeAsync(node), null));

    /// <summary>Reads one page of edges. Returns true if that completes a level.</summary>
    public async ValueTask<bool> AdvanceAsync()
    {
        ElementId node = Level[_expanded];
        if (_page is not null || Radius == 0 || await IsPassableAsync(node))
        {
            (NeighboursAnswer edges, _page) = await reader.ListNeighboursAsync(_page ?? reader.FirstPage(node, Direction, step.Type));
            _edgesRead += edges.Neighbours.Length;
            int known = _links.Count;
            foreach (Neighbour edge in edges.Neighbours)
            {
                if (step.Properties.IsEmpty || ((OnEdge is not null || IsBetter(edge)) && await reader.FollowsAsync(step, edge.Edge)))
                {
                    Reach(node, edge);
                }
            }

            Charge(_links.Count - known);
        }

        if (_page is not null || ++_expanded < Level.Count)
        {
            return false;
        }

        (Level, _next, _expanded, _edgesRead) = (_next, [], 0, 0);
        Radius++;
        return true;
    }

    /// <summary>The edges and nodes that lead from a node to an origin.</summary>
    public IEnumerable<(ElementId Edge, ElementId Node)> LinksFrom(ElementId node)
    {
        while (_links.TryGetValue(node, out Link link) && link.Distance > 0)
        {
            yield return (link.Edge, link.Node);
            node = link.Node;
        }
    }

    // Of several shortest paths, the result has the smallest first edge, then the smallest second edge, and so on. Forward, that path is
    // the first to reach a node. Backward, it is the one that leaves the node by the smallest edge.
    private bool IsBetter(Neighbour edge) =>
        !_links.TryGetValue(edge.Node, out Link link) || (isBackward && link.Distance > Radius && edge.Edge < link.Edge);

    private void Reach(ElementId from, Neighbour edge)
    {
        OnEdge?.Invoke(this, isBackward ? edge.Node : from, edge.Edge, isBackward ? from : edge.Node);
        if (IsBetter(edge))
        {
            ref Link link = ref CollectionsMarshal.GetValueRefOrAddDefault(_links, edge.Node, out bool isKnown);
            link = new Link(Radius + 1, isKnown ? link.Rank : _next.Count, edge.Edge, from);
            if (!isKnown)
            {
                _next.Add(edge.Node);
            }
        }
    }

    private void Charge(long nodes)
    {
        reader.Budget.Remember(nodes * SearchBudget.EntryBytes);
        reader.Budget.ReserveSpare(nodes * SearchBudget.EntryBytes);
    }

    private readonly record struct Link(int Distance, int Rank, ElementId Edge, ElementId Node);
}
