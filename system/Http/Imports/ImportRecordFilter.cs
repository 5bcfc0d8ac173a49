using System.Collections.Immutable;
using SimGraph.Storage.Graph;
using SimGraph.Transfer.Importing;

namespace SimGraph.Http.Imports;

/// <summary>Removes import records from query results, because the cluster treats them as ordinary nodes.</summary>
/// <param name="ask">Executes a query. Each call may see a different state.</param>
internal sealed class ImportRecordFilter(Func<GraphQuery, Task<GraphAnswer>> ask)
{
    /// <summary>Counts the nodes with the query's label or, if it has none, all nodes except import records.</summary>
    public async Task<long> CountAsync(CountNodes query)
    {
        if (query.Label is not null)
        {
            return await ReadCountAsync(query.Label);
        }

        // An import that begins between two reads would make the difference wrong. The deadline of the request bounds the loop.
        long records = await ReadCountAsync(ImportRecord.Label);
        while (true)
        {
            long before = records;
            long all = await ReadCountAsync(null);
            records = await ReadCountAsync(ImportRecord.Label);
            if (records == before)
            {
                return all - records;
            }
        }
    }

    /// <summary>Removes import records from a page of ids, unless the query selects by label.</summary>
    public async Task<ImmutableArray<ElementId>> RemoveRecordsAsync(GraphQuery query, ImmutableArray<ElementId> page)
    {
        bool mayHaveRecords = query is ListElements { Target: ElementKind.Node }
            || (query is FindByProperty { Target: ElementKind.Node } search && ImportRecord.HasKey(search.Key));
        ElementId after = query is ListElements list ? list.After : default;
        while (mayHaveRecords && !page.IsEmpty)
        {
            var records = (ElementsAnswer)await ask(new FindByLabel(ImportRecord.Label, after));
            page = page.RemoveAll(id => records.Elements.BinarySearch(id) >= 0);
            after = records.Elements.LastOrDefault();
            mayHaveRecords = records.More && page.Any(id => id.Value > after.Value);
        }

        return page;
    }

    private async Task<long> ReadCountAsync(string? label) => ((CountAnswer)await ask(new CountNodes(label))).Count;
}
