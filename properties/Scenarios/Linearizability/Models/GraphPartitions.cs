using SimGraph.Simulation.Linearizability;

namespace SimGraph.Properties.Linearizability.Models;

/// <summary>Splits a history of a graph into the components that no operation connects.</summary>
internal sealed class GraphPartitions
{
    private readonly Dictionary<string, string> _parent = new(StringComparer.Ordinal);
    private readonly HashSet<string> _created = new(StringComparer.Ordinal);
    private readonly HashSet<string> _mortal = new(StringComparer.Ordinal);

    private GraphPartitions()
    {
    }

    public static IReadOnlyList<Partition<PartitionGraph, GraphAction>> Of(IReadOnlyList<Operation<GraphAction>> history)
    {
        var partitions = new GraphPartitions();
        partitions.Read(history);
        return
        [
            .. history.GroupBy(operation => partitions.Root(partitions.ElementOf(operation.Action)), StringComparer.Ordinal)
                .Select(group => new Partition<PartitionGraph, GraphAction>(group.Key, partitions.InitialOf(group), [.. group])),
        ];
    }

    private void Read(IReadOnlyList<Operation<GraphAction>> history)
    {
        foreach (Operation<GraphAction> operation in history)
        {
            if (operation.Action.Kind is GraphActionKind.Create)
            {
                _created.Add(operation.Action.Node);
            }

            if (operation.Action.Kind is GraphActionKind.Create or GraphActionKind.Delete)
            {
                _mortal.Add(operation.Action.Node);
            }
        }

        foreach (Operation<GraphAction> operation in history)
        {
            if (operation.Action.Other is { } other)
            {
                _parent[Root(operation.Action.Node)] = Root(other);
            }
        }
    }

    /// <summary>
    /// The element that the action touches: a single property, or the node with everything on it. The other end of a link is already in the
    /// same component.
    /// </summary>
    private string ElementOf(GraphAction action) => action.IsOfProperty && !_mortal.Contains(action.Node) ? action.Cell : action.Node;

    private PartitionGraph InitialOf(IEnumerable<Operation<GraphAction>> operations) =>
        PartitionGraph.Without(
            operations.Select(static operation => operation.Action.Node).Where(_created.Contains).Distinct(StringComparer.Ordinal));

    private string Root(string element)
    {
        while (_parent.TryGetValue(element, out string? parent) && parent != element)
        {
            // Path halving keeps long chains fast.
            _parent[element] = _parent.GetValueOrDefault(parent, parent);
            element = parent;
        }

        return element;
    }
}
