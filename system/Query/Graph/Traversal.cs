// Breadth-first, level by level. Nodes are expanded in the order of their level, and each node's neighbours in the order of its edges. In
// parallel mode, several workers read the neighbours of a level and the results are merged in that order, so both modes return the same
// sequence.

using SimGraph.Storage.Graph;

namespace SimGraph.Query;

/// <summary>One traversal; used once.</summary>
internal sealed class Traversal(GraphView view, ElementId start, TraversalOptions traversal, QueryOptions options)
{
    // The entries of an id in a set and in a list, with their spare capacity.
    private const int IdBytes = 48;

    private readonly HashSet<ElementId> _visited = [];
    private List<ElementId> _level = [];

    public async Task RunAsync(ResultWriter<Visit> writer, WorkerPool? pool, CancellationToken cancellation)
    {
        if (await view.AskAsync(new GetNode(start), cancellation) is not NodeAnswer { Node: not null })
        {
            throw new NodeNotFoundException(start, view.Index);
        }

        _visited.Add(start);
        _level.Add(start);
        await writer.WriteAsync(new Visit(start, 0), cancellation);
        for (int depth = 1; depth <= traversal.Depth && _level.Count > 0; depth++)
        {
            List<ElementId> next = [];
            int position = 0;
            while (position < _level.Count)
            {
                int count = Math.Min(pool is null ? 1 : pool.Workers, _level.Count - position);
                List<ElementId>[] found = new List<ElementId>[count];
                if (pool is null)
                {
                    found[0] = await ReadAsync(_level[position], cancellation);
                }
                else
                {
                    await ReadAsync(pool, position, found, cancellation);
                }

                await MergeAsync(found, next, depth, writer, cancellation);
                view.Reader.Memory.Release(found.Sum(static neighbours => (long)neighbours.Count) * IdBytes);
                position += count;
            }

            _level = next;
        }
    }

    private async Task ReadAsync(WorkerPool pool, int position, List<ElementId>[] found, CancellationToken cancellation)
    {
        var bodies = new Func<PoolWorker, CancellationToken, Task>[found.Length];
        for (int i = 0; i < bodies.Length; i++)
        {
            int number = i;
            bodies[i] = async (_, token) => found[number] = await ReadAsync(_level[position + number], token);
        }

        await PoolFork.RunAllAsync(pool, bodies, cancellation);
    }

    private async Task MergeAsync(
        List<ElementId>[] found, List<ElementId> next, int depth, ResultWriter<Visit> writer, CancellationToken cancellation)
    {
        foreach (List<ElementId> neighbours in found)
        {
            foreach (ElementId neighbour in neighbours)
            {
                if (_visited.Contains(neighbour))
                {
                    continue;
                }

                if (_visited.Count == options.VisitedMax)
                {
                    throw new QueryLimitException(
                        $"the traversal from {start} visits more than {options.VisitedMax} nodes: use a smaller depth, or give the "
                            + "server a larger heap");
                }

                view.Reader.Memory.Reserve(IdBytes);
                _visited.Add(neighbour);
                next.Add(neighbour);
                await writer.WriteAsync(new Visit(neighbour, depth), cancellation);
            }
        }
    }

    private async Task<List<ElementId>> ReadAsync(ElementId node, CancellationToken cancellation)
    {
        List<ElementId> found = [];
        HashSet<ElementId> distinct = [];
        NeighbourRange? next = new NeighbourRange(node, traversal.Direction, traversal.Type, default, options.PageSize);
        while (next is { } range)
        {
            (NeighboursAnswer page, next) = await view.ListNeighboursAsync(range, options, cancellation);
            foreach (Neighbour neighbour in page.Neighbours)
            {
                if (distinct.Add(neighbour.Node))
                {
                    view.Reader.Memory.Reserve(IdBytes);
                    found.Add(neighbour.Node);
                    if (found.Count > options.VisitedMax)
                    {
                        throw new QueryLimitException($"node {node} has more than {options.VisitedMax} neighbours");
                    }
                }
            }
        }

        return found;
    }
}
