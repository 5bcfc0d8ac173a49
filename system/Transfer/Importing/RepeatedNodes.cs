// A sample recognizes a corrected file, but misses one that repeats only a few nodes of a large import. So the nodes of an import that the
// sample does not suspect are read from the graph, and each is compared. Only those with a label of the files can be repeated.

using SimGraph.Storage.Graph;

namespace SimGraph.Transfer.Importing;

/// <summary>Looks for a node of an earlier import that the files have too: with its labels, and its properties or its id.</summary>
internal sealed class RepeatedNodes(ImportPlan plan)
{
    /// <summary>Memory per entry of a set, including the room for its growth.</summary>
    private const int HashBytes = 32;

    private readonly HashSet<long> _hashes = [];
    private readonly SortedSet<string?> _firstLabels = new(StringComparer.Ordinal);

    /// <summary>Returns null if the files repeat no node of the import.</summary>
    public async Task<ImportConflict?> FindConflictAsync(ImportRecord record, CancellationToken cancellation)
    {
        if (await record.FindElementsAsync(cancellation) is not { } elements)
        {
            return null;
        }

        if (_hashes.Count == 0)
        {
            await plan.VisitNodesAsync(Add, cancellation);
        }

        foreach (string? label in _firstLabels)
        {
            if (await elements.FindNodeAsync(label, IsRepeated, cancellation) is { } id)
            {
                string which = record.IsDone ? "an earlier import" : "an unfinished import";
                return new(record, $"the files repeat node {id} of {which}") { IsCertain = true };
            }
        }

        return null;
    }

    private void Add(ImportFile file, SourceNode node)
    {
        foreach (long hash in NodeSample.IdentitiesOf(node))
        {
            if (_hashes.Add(hash))
            {
                file.Memory?.Lease.Reserve(HashBytes);
                _firstLabels.Add(node.Labels.Count > 0 ? node.Labels.AsSpan()[0] : null);
            }
        }
    }

    private bool IsRepeated(GraphNode node) => NodeSample.IdentitiesOf(node).Any(_hashes.Contains);
}
