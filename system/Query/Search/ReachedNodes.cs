// Breadth-first from all start nodes at once. A node becomes a result at the first edge that reaches it; a start node does so only if an
// edge leads back to it. No node is expanded twice, because the first expansion reaches all of its successors.

using SimGraph.Storage.Graph;

namespace SimGraph.Query;

/// <summary>Finds the nodes that one step reaches.</summary>
internal sealed class ReachedNodes(ElementReader reader, EdgeStep step)
{
    private readonly HashSet<ElementId> _found = [];
    private readonly HashSet<ElementId> _starts = [];
    private List<ElementId> _next = [];

    /// <summary>Invokes a callback for each node, nearest first, until it returns false.</summary>
    public async Task ReadAsync(IReadOnlyList<ElementId> starts, Func<GraphElement, ValueTask<bool>> onNode)
    {
        reader.Budget.Remember((long)starts.Count * SearchBudget.EntryBytes);
        _starts.UnionWith(starts);
        IReadOnlyList<ElementId> level = starts;
        for (int depth = 1; depth <= step.Depth && level.Count > 0; depth++)
        {
            _next = [];
            foreach (ElementId node in level)
            {
                if (!await reader.FollowAsync(node, step, edge => ReachAsync(edge.Node, onNode)))
                {
                    return;
                }
            }

            level = _next;
        }
    }

    private async ValueTask<bool> ReachAsync(ElementId id, Func<GraphElement, ValueTask<bool>> onNode)
    {
        if (!_found.Add(id))
        {
            return true;
        }

        reader.Budget.Remember(SearchBudget.EntryBytes);
        var node = new GraphElement(await reader.NodeAsync(id), null);
        if (!_starts.Contains(id) && step.Through?.IsMetBy(node) != false)
        {
            _next.Add(id);
        }

        return step.To?.IsMetBy(node) == false || await onNode(node);
    }
}
