namespace SimGraph.Query;

/// <summary>The algorithms. Each returns a value per node. Only PageRank needs an edge twice, so no other keeps edges in memory.</summary>
internal static class SubgraphAlgorithms
{
    // A node of a sorted set.
    private const int OpenBytes = 56;

    // A number in a list that doubles as it grows.
    private const int ArcBytes = 3 * sizeof(int);

    /// <summary>Dijkstra's algorithm. Nodes that no source reaches have the distance NaN, and their edges are not read.</summary>
    public static async Task<double[]> DistancesAsync(Subgraph graph, IEnumerable<int> sources)
    {
        graph.Budget.Remember((long)graph.Count * (sizeof(double) + OpenBytes));
        double[] distances = new double[graph.Count];
        Array.Fill(distances, double.NaN);
        var open = new SortedSet<(double Distance, int Node)>();
        foreach (int source in sources)
        {
            distances[source] = 0;
            open.Add((0, source));
        }

        while (open.Count > 0)
        {
            (double distance, int node) = open.Min;
            open.Remove((distance, node));
            if (double.IsInfinity(distance))
            {
                throw new QueryLimitException("a sum of weights does not fit into a float64");
            }

            await graph.FollowAsync(node, (to, weight) =>
            {
                if (double.IsNaN(distances[to]) || distance + weight < distances[to])
                {
                    open.Remove((distances[to], to));
                    distances[to] = distance + weight;
                    open.Add((distance + weight, to));
                }
            });
        }

        return distances;
    }

    /// <summary>The first node of each node's component, by union-find with path halving. A parent is never above its child.</summary>
    public static async Task<int[]> ComponentsAsync(Subgraph graph)
    {
        graph.Budget.Remember((long)graph.Count * sizeof(int));
        int[] parents = [.. Enumerable.Range(0, graph.Count)];
        int RootOf(int node)
        {
            while (parents[node] != node)
            {
                node = parents[node] = parents[parents[node]];
            }

            return node;
        }

        for (int node = 0; node < graph.Count; node++)
        {
            await graph.FollowAsync(node, (to, _) =>
            {
                (int one, int other) = (RootOf(node), RootOf(to));
                parents[Math.Max(one, other)] = Math.Min(one, other);
            });
        }

        for (int node = 0; node < graph.Count; node++)
        {
            parents[node] = parents[parents[node]];
        }

        return parents;
    }

    /// <summary>Power iteration. The rank of nodes without outgoing edges is spread over all nodes, so ranks add up to 1.</summary>
    public static async Task<double[]> PageRankAsync(Subgraph graph, int iterations, double damping, CancellationToken cancellation)
    {
        graph.Budget.Remember((long)graph.Count * (sizeof(int) + (2 * sizeof(double))));
        (int[] firstArcs, List<int> targets) = await ReadArcsAsync(graph);
        double[] ranks = [.. Enumerable.Repeat(1.0 / graph.Count, graph.Count)];
        double[] received = new double[graph.Count];
        for (int i = 0; i < iterations; i++)
        {
            cancellation.ThrowIfCancellationRequested();
            Array.Clear(received);
            double dangling = 0;
            for (int node = 0; node < graph.Count; node++)
            {
                int arcs = firstArcs[node + 1] - firstArcs[node];
                dangling += arcs == 0 ? ranks[node] : 0;
                for (int arc = firstArcs[node]; arc < firstArcs[node + 1]; arc++)
                {
                    received[targets[arc]] += ranks[node] / arcs;
                }
            }

            for (int node = 0; node < graph.Count; node++)
            {
                ranks[node] = ((1 - damping) / graph.Count) + (damping * (received[node] + (dangling / graph.Count)));
            }
        }

        return ranks;
    }

    /// <summary>Returns the targets of all arcs, ordered by source, and the position at which those of each source begin.</summary>
    private static async Task<(int[] FirstArcs, List<int> Targets)> ReadArcsAsync(Subgraph graph)
    {
        int[] firstArcs = new int[graph.Count + 1];
        List<int> targets = [];
        for (int node = 0; node < graph.Count; node++)
        {
            await graph.FollowAsync(node, (to, _) =>
            {
                graph.Budget.Remember(ArcBytes);
                targets.Add(to);
            });
            firstArcs[node + 1] = targets.Count;
        }

        return (firstArcs, targets);
    }
}
