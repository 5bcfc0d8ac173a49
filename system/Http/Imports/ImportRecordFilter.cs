using System.Collections.Immutable;
using SimGraph.Query;
using SimGraph.Storage.Graph;
using SimGraph.Transfer.Importing;

namespace SimGraph.Http.Imports;

/// <summary>
/// Removes the records of imports and their markers from query results, because the cluster treats them as ordinary elements. Each method
/// takes a function that executes a query; each call of it may see a different state. Thread-safe.
/// </summary>
internal sealed class ImportRecordFilter
{
    /// <summary>The completed records that the latest request has seen, which need not be read again.</summary>
    private ImmutableHashSet<ElementId> _completed = [];

    /// <summary>Makes the queries of a snapshot omit the same elements.</summary>
    public static QueryOptions HideIn(QueryOptions options) =>
        options with { HiddenLabel = RecordFormat.Label, IsHiddenNode = RecordFormat.IsRecord, IsHiddenLoop = RecordFormat.IsMarker };

    /// <summary>Counts the nodes with the query's label or, if it has none, all nodes except import records.</summary>
    public async Task<long> CountAsync(CountNodes query, Func<GraphQuery, Task<GraphAnswer>> ask)
    {
        if (query.Label is not null)
        {
            return ((CountAnswer)await ask(query)).Count;
        }

        // An import that begins between two reads would make the difference wrong. The deadline of the request bounds the loop.
        int records = (await ListRecordsAsync(ask)).Count;
        while (true)
        {
            int before = records;
            long all = ((CountAnswer)await ask(query)).Count;
            records = (await ListRecordsAsync(ask)).Count;
            if (records == before)
            {
                return all - records;
            }
        }
    }

    /// <summary>Removes import records and their markers from a page of ids, unless the query selects by label.</summary>
    public async Task<ImmutableArray<ElementId>> RemoveRecordsAsync(
        GraphQuery query, ImmutableArray<ElementId> page, Func<GraphQuery, Task<GraphAnswer>> ask)
    {
        bool mayHaveRecords = query is ListElements { Target: ElementKind.Node }
            || (query is FindByProperty { Target: ElementKind.Node } search && RecordFormat.HasKey(search.Key));
        if (mayHaveRecords && page.Any(RecordFormat.MayBeRecord))
        {
            return page.RemoveAll((await ListRecordsAsync(ask)).Contains);
        }

        bool mayHaveMarkers = query is ListElements { Target: ElementKind.Edge }
            || (query is FindEdgesByType edges && RecordFormat.IsMarkerType(edges.Type));
        if (!mayHaveMarkers || !page.Any(RecordFormat.MayBeMarker) || await ListRecordsAsync(ask) is not { Count: > 0 } records)
        {
            return page;
        }

        foreach (ElementId id in page.Where(RecordFormat.MayBeMarker))
        {
            // An edge that is gone by now may have been a marker.
            if (((EdgeAnswer)await ask(new GetEdge(id))).Edge is not { } edge
                || (records.Contains(edge.From) && RecordFormat.IsMarker(edge)))
            {
                page = page.Remove(id);
            }
        }

        return page;
    }

    private async Task<HashSet<ElementId>> ListRecordsAsync(Func<GraphQuery, Task<GraphAnswer>> ask)
    {
        ImmutableHashSet<ElementId> known = Volatile.Read(ref _completed);
        HashSet<ElementId> records = [];
        List<ElementId> completed = [];
        ElementsAnswer page = new([], More: true);
        while (page.More)
        {
            page = (ElementsAnswer)await ask(new FindByLabel(RecordFormat.Label, page.Elements.LastOrDefault()));
            foreach (ElementId id in page.Elements.Where(RecordFormat.MayBeRecord))
            {
                GraphNode? node = known.Contains(id) ? null : ((NodeAnswer)await ask(new GetNode(id))).Node;
                if (known.Contains(id) || (node is not null && RecordFormat.IsRecord(node)))
                {
                    records.Add(id);
                    completed.AddRange(node?.Properties.TryGet(RecordFormat.DoneKey, out _) == false ? [] : [id]);
                }
            }
        }

        Volatile.Write(ref _completed, [.. completed]);
        return records;
    }
}
