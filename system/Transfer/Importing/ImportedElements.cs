using System.Collections.Immutable;
using SimGraph.Storage.Graph;

namespace SimGraph.Transfer.Importing;

/// <summary>The nodes and edges that an import has created. An id contains the index of the log entry that created its element.</summary>
/// <param name="connection">A client of the cluster.</param>
/// <param name="batches">The log indexes of the import's batches.</param>
internal sealed class ImportedElements(IGraphConnection connection, IEnumerable<ulong> batches)
{
    private readonly ulong[] _batches = [.. batches.Order()];

    public static ImportedElements Decode(IGraphConnection connection, PropertyValue list)
    {
        using BinaryReader reader = new(new MemoryStream(list.AsBytes().ToArray()));
        List<ulong> batches = [];
        while (reader.BaseStream.Position < reader.BaseStream.Length)
        {
            batches.Add(batches.LastOrDefault() + (ulong)reader.Read7BitEncodedInt64());
        }

        return new ImportedElements(connection, batches);
    }

    /// <summary>Deletes those of the elements that still exist.</summary>
    public static async Task DeleteAsync(
        IGraphConnection connection, ElementKind kind, ImmutableArray<ElementId> ids, CancellationToken cancellation)
    {
        GraphOperation Delete(ElementId id) => kind == ElementKind.Node ? new DeleteNode(id) : new DeleteEdge(id);
        GraphOutcome outcome = await connection.WriteAsync(new GraphCommand([.. ids.Select(Delete)]), cancellation);
        if (!outcome.IsApplied && ids.Length > 1)
        {
            await DeleteAsync(connection, kind, ids[..(ids.Length / 2)], cancellation);
            await DeleteAsync(connection, kind, ids[(ids.Length / 2)..], cancellation);
        }
    }

    /// <summary>Returns the differences between the indexes; null if they exceed one value.</summary>
    public PropertyValue? Encode()
    {
        using MemoryStream bytes = new();
        using BinaryWriter writer = new(bytes);
        for (int i = 0; i < _batches.Length; i++)
        {
            writer.Write7BitEncodedInt64((long)(_batches[i] - (i == 0 ? 0 : _batches[i - 1])));
        }

        return bytes.Length <= GraphLimits.ValueBytesMax ? PropertyValue.FromBytes(bytes.ToArray()) : null;
    }

    /// <summary>Counts the elements that still exist.</summary>
    public async Task<(long Nodes, long Edges)> CountAsync(CancellationToken cancellation) => (
        await VisitAsync(ElementKind.Node, static _ => Task.CompletedTask, cancellation),
        await VisitAsync(ElementKind.Edge, static _ => Task.CompletedTask, cancellation));

    /// <summary>Deletes and counts the elements. The edges go first, so that one command can delete many nodes.</summary>
    public async Task<(long Nodes, long Edges)> DeleteAsync(CancellationToken cancellation)
    {
        Task<long> DeleteAllAsync(ElementKind kind) =>
            VisitAsync(kind, ids => DeleteAsync(connection, kind, ids, cancellation), cancellation);

        long edges = await DeleteAllAsync(ElementKind.Edge);
        return (await DeleteAllAsync(ElementKind.Node), edges);
    }

    /// <summary>Reads the nodes that have a label, or else all, until one matches.</summary>
    public async Task<ElementId?> FindNodeAsync(string? label, Func<GraphNode, bool> matches, CancellationToken cancellation)
    {
        ElementId? found = null;
        await VisitAsync(
            after => label is null ? new ListElements(ElementKind.Node, after) : new FindByLabel(label, after), ReadAsync, cancellation);
        return found;

        async Task ReadAsync(ImmutableArray<ElementId> ids)
        {
            foreach (ElementId id in ids.TakeWhile(_ => found is null))
            {
                if (await connection.ReadAsync(new GetNode(id), cancellation) is NodeAnswer { Node: { } node } && matches(node))
                {
                    found = id;
                }
            }
        }
    }

    private Task<long> VisitAsync(ElementKind kind, Func<ImmutableArray<ElementId>, Task> visit, CancellationToken cancellation) =>
        VisitAsync(after => new ListElements(kind, after), visit, cancellation);

    private async Task<long> VisitAsync(
        Func<ElementId, GraphQuery> pageAfter, Func<ImmutableArray<ElementId>, Task> visit, CancellationToken cancellation)
    {
        long count = 0;
        ElementId after = default;
        for (int next = 0; next < _batches.Length; next = FirstFrom(after.LogIndex))
        {
            after = new ElementId(Math.Max(after.Value, ElementId.Of(_batches[next], 0).Value));
            var page = (ElementsAnswer)await connection.ReadAsync(pageAfter(after), cancellation);
            ImmutableArray<ElementId> own = page.Elements.RemoveAll(id => !Contains(id));
            count += own.Length;
            await (own.IsEmpty ? Task.CompletedTask : visit(own));
            if (!page.More)
            {
                break;
            }

            after = page.Elements[^1];
        }

        return count;
    }

    private int FirstFrom(ulong index) => Array.BinarySearch(_batches, index) is var found && found < 0 ? ~found : found;

    private bool Contains(ElementId id) =>
        id >= ElementId.Of(id.LogIndex, ImportBatch.OperationsBefore) && Array.BinarySearch(_batches, id.LogIndex) >= 0;
}
