namespace SimGraph.Tests.Layers;

/// <summary>
/// The dependencies between folders that have the same parent. A folder includes its subfolders, which may depend on its own files and the
/// reverse.
/// </summary>
/// <param name="uses">The references between the types of a project.</param>
/// <param name="exempt">The dependencies that may close a cycle, each as the paths of two folders within the project.</param>
internal sealed class FolderGraph(IEnumerable<TypeUse> uses, IReadOnlyList<(string From, string To)> exempt)
{
    private const int ExamplesMax = 3;

    private readonly ILookup<(string From, string To), TypeUse> _edges = uses.Where(JoinsSiblings).ToLookup(EdgeOf);

    /// <summary>Describes each dependency on a cycle. Those with the fewest references come first, because one of them is new.</summary>
    public IEnumerable<string> Cycles =>
        from edge in _edges
        where !exempt.Contains(edge.Key) && ClosesCycle(edge.Key)
        orderby edge.Count()
        select $"{edge.Key.From} -> {edge.Key.To} is on a cycle: {string.Join(", ", edge.Take(ExamplesMax))}";

    public IEnumerable<string> OutdatedExemptions =>
        from edge in exempt
        where !_edges.Contains(edge) || !ClosesCycle(edge)
        select $"{edge.From} -> {edge.To} closes no cycle: remove its exemption";

    private static int SharedDepth(TypeUse use) => use.User.Folders.AsSpan().CommonPrefixLength(use.Used.Folders);

    private static bool JoinsSiblings(TypeUse use) => SharedDepth(use) < Math.Min(use.User.Folders.Length, use.Used.Folders.Length);

    private static (string From, string To) EdgeOf(TypeUse use)
    {
        int depth = SharedDepth(use) + 1;
        return (string.Join('/', use.User.Folders[..depth]), string.Join('/', use.Used.Folders[..depth]));
    }

    private bool ClosesCycle((string From, string To) edge)
    {
        HashSet<string> visited = [];
        return LeadsBack(edge.To);

        bool LeadsBack(string folder) => folder == edge.From
            || (visited.Add(folder) && _edges.Any(next => next.Key.From == folder && !exempt.Contains(next.Key) && LeadsBack(next.Key.To)));
    }
}
