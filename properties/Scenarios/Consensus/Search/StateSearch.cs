using SimGraph.Runtime;

namespace SimGraph.Properties.Consensus.Search;

/// <summary>
/// Visits every state of a <see cref="BoundedCluster"/>, breadth first. A core cannot be copied, so a state is stored as the moves that
/// lead to it and identified by a 64-bit hash.
/// </summary>
internal sealed class StateSearch(SearchBounds bounds, int statesMax)
{
    /// <summary>Gets the nodes of each new state.</summary>
    public Action<IReadOnlyList<CoreNode>>? OnState { get; init; }

    public SearchResult Run(Action<SearchResult> progress, CancellationToken cancellation)
    {
        var hash = new StateHash();
        HashSet<ulong> seen = [Replay(path: null).HashBy(hash)];
        var open = new Queue<Path?>([null]);
        int depth = 0;
        while (seen.Count < statesMax && !cancellation.IsCancellationRequested && open.TryDequeue(out Path? path))
        {
            depth = path?.Length ?? 0;
            progress(new SearchResult(seen.Count, depth, IsComplete: false));
            foreach (Move move in Replay(path).Moves())
            {
                var next = new Path(path, move, depth + 1);
                if (!TryReplay(next, script: null, out BoundedCluster cluster, out string? violation))
                {
                    List<string> script = [];
                    TryReplay(next, script, out _, out _);
                    return new SearchResult(seen.Count, depth, IsComplete: false) { Violation = violation, Script = script };
                }

                if (seen.Add(cluster.HashBy(hash)))
                {
                    OnState?.Invoke(cluster.Nodes);
                    open.Enqueue(next);
                }
            }
        }

        return new SearchResult(seen.Count, depth, IsComplete: open.Count == 0);
    }

    private BoundedCluster Replay(Path? path, List<string>? script = null)
    {
        if (path is null)
        {
            return new BoundedCluster(bounds, script);
        }

        BoundedCluster cluster = Replay(path.Before, script);
        cluster.Apply(path.Last);
        return cluster;
    }

    private bool TryReplay(Path path, List<string>? script, out BoundedCluster cluster, out string? violation)
    {
        cluster = Replay(path.Before, script);
        violation = null;
        try
        {
            cluster.Apply(path.Last);
        }
        catch (Exception failure) when (failure is ProtocolViolationException or InvariantViolationException)
        {
            violation = failure.Message;
        }

        return violation is null;
    }

    private sealed record Path(Path? Before, Move Last, int Length);
}
