namespace SimGraph.Query;

/// <summary>What a <see cref="GraphAlgorithm"/> computes for each node, as LDBC Graphalytics defines it.</summary>
public enum AlgorithmKind
{
    /// <summary>The fewest edges from a source: an integer.</summary>
    Bfs,

    /// <summary>The smallest node id in its weakly connected component: an integer.</summary>
    Components,

    /// <summary>The smallest sum of weights from a source: a floating point number.</summary>
    Distances,

    /// <summary>Its PageRank: a floating point number.</summary>
    PageRank,
}
