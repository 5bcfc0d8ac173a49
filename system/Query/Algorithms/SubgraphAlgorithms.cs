namespace SimGraph.Query;

/// <summary>The algorithms themselves, without I/O. Each returns a value per node.</summary>
internal static class SubgraphAlgorithms
{
    /// <summary>Dijkstra's algorithm. Nodes that no source reaches have no distance.</summary>
    public static double?[] Distances(Subgraph graph, IEnumerable<int> sources, CancellationToken cancellation)
    {
        double?[] distances = new double?[graph.Count];
        var open = new SortedSet<(double Distance, int Node)>();
        foreach (int source in sources)
        {
            distances[source] = 0;
            open.Add((0, source));
        }

        while (open.Count > 0)
        {
            cancellation.ThrowIfCancellationRequested();
            (double distance, int node) = open.Min;
            open.Remove((distance, node));
            if (double.IsInfinity(distance))
            {
                throw new QueryLimitException("a sum of weights does not fit into a float64");
            }

            foreach ((int to, double weight) in graph.ArcsOf(node))
            {
                if (distances[to] is null || distance + weight < distances[to])
                {
                    open.Remove((distances[to].GetValueOrDefault(), to));
                    distances[to] = distance + weight;
                    open.Add((distance + weight, to));
                }
            }
        }

        return distances;
    }

    /// <summary>The first node of each node's component. The graph has each edge in both directions.</summary>
    public static int[] Components(Subgraph graph, CancellationToken cancellation)
    {
        int[] components = [.. Enumerable.Range(0, graph.Count)];
        var open = new Stack<int>();
        for (int first = 0; first < graph.Count; first++)
        {
            open.Push(first);
            while (open.TryPop(out int node))
            {
                cancellation.ThrowIfCancellationRequested();
                foreach ((int to, _) in graph.ArcsOf(node))
                {
                    if (components[to] > first)
                    {
                        components[to] = first;
                        open.Push(to);
                    }
                }
            }
        }

        return components;
    }

    /// <summary>Power iteration. The rank of nodes without outgoing edges is spread over all nodes, so ranks add up to 1.</summary>
    public static double[] PageRank(Subgraph graph, int iterations, double damping, CancellationToken cancellation)
    {
        double[] ranks = [.. Enumerable.Repeat(1.0 / graph.Count, graph.Count)];
        double[] received = new double[graph.Count];
        for (int i = 0; i < iterations; i++)
        {
            cancellation.ThrowIfCancellationRequested();
            Array.Clear(received);
            double dangling = 0;
            for (int node = 0; node < graph.Count; node++)
            {
                List<(int To, double Weight)> arcs = graph.ArcsOf(node);
                dangling += arcs.Count == 0 ? ranks[node] : 0;
                foreach ((int to, _) in arcs)
                {
                    received[to] += ranks[node] / arcs.Count;
                }
            }

            for (int node = 0; node < graph.Count; node++)
            {
                ranks[node] = ((1 - damping) / graph.Count) + (damping * (received[node] + (dangling / graph.Count)));
            }
        }

        return ranks;
    }
}
