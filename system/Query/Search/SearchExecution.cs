// Runs from the start elements through each step to the results. Only the output of the last step is streamed. The nodes between two steps
// are collected, because the next step expands all of them together.

using System.Collections.Immutable;
using SimGraph.Storage.Budgets;
using SimGraph.Storage.Graph;

namespace SimGraph.Query;

/// <summary>Executes a search on one snapshot of the graph. Used once.</summary>
internal sealed class SearchExecution(
    GraphView view, GraphSearch search, QueryOptions options, VectorIndexCache? vectors, CancellationToken cancellation)
{
    private readonly ElementReader _reader = new(view, search, options, cancellation);
    private int _written;

    /// <summary>The kind of the result elements.</summary>
    private ElementKind Kind => search.Steps.IsEmpty ? search.Start.Kind : ElementKind.Node;

    /// <summary>True if the store's per-label node counters can answer the search.</summary>
    private bool IsCounted => search is { Steps.IsEmpty: true, Grouping: { By.IsEmpty: true, Sums.IsEmpty: true } }
        && search.Start is { Kind: ElementKind.Node, Ids: null, Properties.IsEmpty: true };

    public async Task RunAsync(ResultWriter<SearchResult> writer)
    {
        if (search.Paths != PathSelection.None)
        {
            await FindPathsAsync(async path => await WriteAsync(writer, new SearchResult { Path = await LoadAsync(path) }));
        }
        else if (search.Algorithm is { } algorithm)
        {
            var run = new AlgorithmRun(_reader, search, algorithm, cancellation);
            await FindAsync(run.AddAsync);
            await run.WriteAsync(writer);
        }
        else if (search.Grouping is { } grouping)
        {
            foreach (SearchGroup group in await GroupAsync(grouping))
            {
                if (!await WriteAsync(writer, new SearchResult { Group = group }))
                {
                    return;
                }
            }
        }
        else if (search.Sort.IsEmpty && search.Nearest is null)
        {
            await FindAsync(element => WriteAsync(writer, new SearchResult { Node = element.Node, Edge = element.Edge }));
        }
        else
        {
            foreach ((PropertyValue[] values, ElementId id) in await SortAsync())
            {
                // Only the ids were kept.
                GraphElement element = await _reader.ElementAsync(Kind, id);
                double? distance = search.Nearest is null ? null : values[0].AsFloat64();
                await WriteAsync(writer, new SearchResult { Node = element.Node, Edge = element.Edge, Distance = distance });
            }
        }
    }

    /// <summary>Returns the query plan.</summary>
    public async Task<ImmutableArray<PlanStep>> ExplainAsync()
    {
        if (IsCounted)
        {
            return [new PlanStep("counter", search.Start.Name is { } name ? [name] : [], 1)];
        }

        PlanStep start = await IndexOrder.FitsAsync(_reader, search)
            ? await new IndexOrder(_reader, search).ExplainAsync()
            : (await ChooseStartAsync()).Plan;
        return [start, .. SearchPlan.StepsAfter(search, start)];
    }

    private async Task<StartElements> ChooseStartAsync() =>
        search is { Nearest: { IsApproximate: true } target, Limit: { } limit } && vectors?.FindOrBuild(view.Store, target) is { } index
            && StartElements.Near(_reader, index, target, limit, view.Index, cancellation) is { } near
            ? near
            : await StartElements.ChooseAsync(_reader, search.Start);

    private async Task FindAsync(Func<GraphElement, ValueTask<bool>> onElement)
    {
        StartElements start = await ChooseStartAsync();
        if (search.Steps.IsEmpty)
        {
            await start.ReadAsync(onElement);
            return;
        }

        List<ElementId> nodes = await CollectAsync(start.ReadAsync);
        foreach (EdgeStep step in search.Steps.AsSpan()[..^1].ToArray())
        {
            List<ElementId> from = nodes;
            nodes = await CollectAsync(onNode => new ReachedNodes(_reader, step).ReadAsync(from, onNode));
        }

        await new ReachedNodes(_reader, search.Steps[^1]).ReadAsync(nodes, onElement);
    }

    private async Task<List<ElementId>> CollectAsync(Func<Func<GraphElement, ValueTask<bool>>, Task> read)
    {
        var ids = new List<ElementId>();
        await read(element =>
        {
            _reader.Budget.Remember(sizeof(ulong));
            _reader.Budget.ReserveSpare(sizeof(ulong));
            ids.Add(element.Id);
            return ValueTask.FromResult(true);
        });
        return ids;
    }

    private async Task FindPathsAsync(Func<NodePath, ValueTask<bool>> onPath)
    {
        if (search.Paths == PathSelection.All)
        {
            await new AllPaths(_reader, search.Start, search.Steps[0]).ReadAsync(onPath);
        }
        else if (await new ShortestPath(_reader, search.Start, search.Steps[0]).FindAsync() is { } path)
        {
            await onPath(path);
        }
    }

    private async Task<SearchPath> LoadAsync(NodePath path)
    {
        // A path may have any number of elements, so each is charged before the next is read.
        long bytes = 0;
        ImmutableArray<GraphNode>.Builder nodes = ImmutableArray.CreateBuilder<GraphNode>(path.Nodes.Count);
        foreach (ElementId node in path.Nodes)
        {
            nodes.Add(await _reader.NodeAsync(node));
            view.Reader.Hold(bytes += MemorySize.Of(nodes[^1]));
        }

        ImmutableArray<GraphEdge>.Builder edges = ImmutableArray.CreateBuilder<GraphEdge>(path.Edges.Count);
        foreach (ElementId edge in path.Edges)
        {
            edges.Add(await _reader.EdgeAsync(edge));
            view.Reader.Hold(bytes += MemorySize.Of(edges[^1]));
        }

        return new SearchPath(nodes.MoveToImmutable(), edges.MoveToImmutable());
    }

    private async Task<IEnumerable<SearchGroup>> GroupAsync(SearchGrouping grouping)
    {
        var groups = new GroupedElements(grouping, _reader.Budget);
        if (IsCounted)
        {
            groups.AddCount(await _reader.CountVisibleNodesAsync(search.Start.Name));
        }
        else
        {
            await FindAsync(element =>
            {
                groups.Add(element);
                return ValueTask.FromResult(true);
            });
        }

        if (search.Sort.IsEmpty)
        {
            return groups.Groups;
        }

        var sorted = new SortedResults<SearchGroup>(search.Sort, search.Limit, _reader.Budget);
        foreach (SearchGroup group in groups.Groups)
        {
            sorted.Add([.. search.Sort.Select(key => ValueOf(group, grouping, key.Key))], group);
        }

        return sorted.Results.Select(static row => row.Result);
    }

    private static PropertyValue ValueOf(SearchGroup group, SearchGrouping grouping, string key)
    {
        int by = grouping.By.IndexOf(key);
        int sum = grouping.Sums.IndexOf(key);
        return by >= 0 ? group.By[by].GetValueOrDefault()
            : sum >= 0 ? group.Sums[sum]
            : PropertyValue.From(group.Count);
    }

    private async Task<IEnumerable<(PropertyValue[] Values, ElementId Element)>> SortAsync()
    {
        if (await IndexOrder.FitsAsync(_reader, search))
        {
            return await new IndexOrder(_reader, search).SortAsync();
        }

        var order = new ElementOrder(search);
        var sorted = new SortedResults<ElementId>(search.Sort, search.Limit, _reader.Budget);
        await FindAsync(element =>
        {
            if (order.ValuesOf(element.Properties) is { } values)
            {
                sorted.Add(values, element.Id);
            }

            return ValueTask.FromResult(true);
        });
        return sorted.Results;
    }

    /// <summary>Writes a result; returns false once the limit is reached.</summary>
    private async ValueTask<bool> WriteAsync(ResultWriter<SearchResult> writer, SearchResult result)
    {
        await writer.WriteAsync(result, cancellation);
        _written++;
        return search.Limit is not { } limit || _written < limit;
    }
}
