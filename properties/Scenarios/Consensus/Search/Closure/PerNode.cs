namespace SimGraph.Properties.Consensus.Search.Closure;

/// <summary>A number for each of the three nodes, such as its state or the set of its messages.</summary>
internal readonly record struct PerNode(int First, int Second, int Third)
{
    public int this[int node] => node == 0 ? First : node == 1 ? Second : Third;

    public PerNode With(int node, int value) => new(node == 0 ? value : First, node == 1 ? value : Second, node == 2 ? value : Third);

    public PerNode Union(PerNode other, NumberSets sets) =>
        new(sets.Union(First, other.First), sets.Union(Second, other.Second), sets.Union(Third, other.Third));
}
