// One page of neighbours. A node's adjacency is ordered by type, then by edge id. A query for one type is one range scan. A query for all
// types visits each type and keeps the smallest edge ids, skipping to the next type once the ids are too large for the page. A page
// therefore costs about its size plus one seek per edge type of the node, regardless of the node's degree.

using System.Runtime.InteropServices;
using SimGraph.Storage.Lsm;
using SimGraph.Storage.Lsm.Cursors;

namespace SimGraph.Storage.Graph;

/// <summary>Reads one page of neighbours, in the order of the edge ids. Used once.</summary>
internal sealed class NeighbourPage(LsmTree tree, LsmSnapshot? at, NeighbourRange query, bool hasTypes)
{
    // In a key, the type follows the key space letter and the node id.
    private const int TypeOffset = 1 + sizeof(ulong);

    // Most keys are shorter; the buffer grows for longer ones.
    private const int KeyBytes = 64;

    // A seek costs about as much as this many steps of a cursor.
    private const int StepsPerSeek = 8;

    private readonly PairBuffer _key = new(KeyBytes);
    private readonly List<Neighbour> _found = [];
    private readonly ByteBuffer _type = new();
    private ulong _last = ulong.MaxValue;
    private string? _typeText;

    // The keys that were skipped since the type began or an edge was taken.
    private int _skipped;

    /// <summary>The number of types that the read has visited, which is its cost apart from the edges on the page.</summary>
    public int Types { get; private set; }

    public static NeighbourPage Of(LsmTree tree, LsmSnapshot? at, Neighbours query) =>
        new(tree, at, new NeighbourRange(query.Node, query.Direction, query.Type, query.After, query.Limit), hasTypes: true);

    public async ValueTask<NeighboursAnswer> ReadAsync(CancellationToken cancellation)
    {
        if (query.After.Value != ulong.MaxValue)
        {
            if (query.Direction != EdgeDirection.Incoming)
            {
                await ScanAsync(KeySpace.Outgoing, cancellation);
            }

            if (query.Direction != EdgeDirection.Outgoing)
            {
                await ScanAsync(KeySpace.Incoming, cancellation);
            }
        }

        Shrink(query.Limit + 1);
        bool more = _found.Count > query.Limit;
        if (more)
        {
            _found.RemoveAt(query.Limit);
        }

        return new NeighboursAnswer(ImmutableCollectionsMarshal.AsImmutableArray(_found.ToArray()), more);
    }

    private async ValueTask ScanAsync(KeySpace space, CancellationToken cancellation)
    {
        ElementId first = new(query.After.Value + 1);
        _key.Begin(space).Id(query.Node);
        if (query.Type is not null)
        {
            _key.Name(query.Type);
        }

        byte[] prefix = _key.CopyKey();
        byte[] end = _key.Successor().CopyKey();
        byte[] start = query.Type is null ? prefix : _key.Begin(space).Id(query.Node).Name(query.Type).Id(first).CopyKey();
        await using LsmCursor cursor = tree.OpenCursor(new LsmRange(start, end), at);
        await cursor.MoveToFirstAsync(cancellation);
        while (cursor.IsValid)
        {
            ElementId edge = ReadType(cursor.Key.Span);
            if (edge >= first && edge.Value <= _last)
            {
                Add(edge, cursor);
            }
            else if (query.Type is not null)
            {
                return;
            }
            else if (++_skipped > StepsPerSeek)
            {
                _key.Begin(space).Id(query.Node).Name(TypeText(cursor));
                await cursor.SeekAsync((edge < first ? _key.Id(first) : _key.Successor()).CopyKey(), cancellation);
                continue;
            }

            if (!cursor.TryMoveNext())
            {
                await cursor.MoveNextAsync(cancellation);
            }
        }
    }

    /// <summary>Parses a key: stores its edge type and returns its edge id.</summary>
    private ElementId ReadType(ReadOnlySpan<byte> key)
    {
        ReadOnlySpan<byte> type = ElementRecord.ReadKeyName(key, TypeOffset);
        if (!type.SequenceEqual(_type.Span))
        {
            _type.Set(type);
            _typeText = null;
            _skipped = 0;
            Types++;
        }

        return key.Length == TypeOffset + sizeof(ushort) + type.Length + sizeof(ulong)
            ? ElementRecord.ReadKeyId(key)
            : throw new GraphStoreCorruptException(key, "it is not an adjacency key");
    }

    private string TypeText(LsmCursor cursor) => _typeText ??= ElementRecord.ReadText(cursor.Key.Span, _type.Span);

    private void Add(ElementId edge, LsmCursor cursor)
    {
        _skipped = 0;
        _found.Add(new Neighbour(edge, hasTypes ? TypeText(cursor) : "", ElementRecord.ReadIdValue(cursor.Key.Span, cursor.Value.Span)));
        if (_found.Count > 2 * query.Limit + 2)
        {
            Shrink(query.Limit + 1);
        }
    }

    /// <summary>Keeps the neighbours with the smallest edge ids. A self-loop is found twice but counts once.</summary>
    private void Shrink(int count)
    {
        _found.Sort(static (left, right) => left.Edge.CompareTo(right.Edge));
        int kept = 0;
        for (int i = 0; i < _found.Count && kept < count; i++)
        {
            if (kept == 0 || _found[i].Edge != _found[kept - 1].Edge)
            {
                _found[kept++] = _found[i];
            }
        }

        _found.RemoveRange(kept, _found.Count - kept);
        if (kept == count)
        {
            // Edges with a greater id cannot be on the page.
            _last = _found[^1].Edge.Value;
        }
    }
}
