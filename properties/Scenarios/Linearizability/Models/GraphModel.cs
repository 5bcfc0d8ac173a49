// The graph as clients see it through the operations of a history. Each operation affects only the elements that it names, so a history
// splits into the connected components of "some operation touches both". A property of a node that exists throughout the history is its own
// partition; a node shares a partition with its owner and with the nodes that it is linked to.

using System.Collections.Immutable;
using System.Globalization;
using SimGraph.Simulation.Linearizability;
using SimGraph.Simulation.Linearizability.Models;

namespace SimGraph.Properties.Linearizability.Models;

/// <summary>Nodes with number properties and links between them.</summary>
internal sealed class GraphModel : ISequentialModel<PartitionGraph, GraphAction>
{
    private const int BytesPerEntry = 64;
    private const int ShownMax = 8;

    // A set with an unknown outcome whose number no get has returned can count as failed, unless a sum may depend on it.
    public IReadOnlyList<Operation<GraphAction>> WithoutUnobserved(IReadOnlyList<Operation<GraphAction>> history)
    {
        IEnumerable<GraphAction> actions = history.Select(static operation => operation.Action);
        var summed = actions.Where(static one => one.Kind == GraphActionKind.Add).Select(static one => one.Cell).ToHashSet();
        var seen = actions.Where(static one => one is { Kind: GraphActionKind.Get, Outcome: Outcome.Done })
            .Select(static one => (one.Cell, one.Number)).ToHashSet();
        return [.. history.Where(operation => !operation.IsPending || MayBeSeen(operation.Action))];

        bool MayBeSeen(GraphAction action) => action.Kind == GraphActionKind.Set
            ? summed.Contains(action.Cell) || seen.Contains((action.Cell, action.Argument))
            : !IsRead(action);
    }

    public IReadOnlyList<Partition<PartitionGraph, GraphAction>> Split(IReadOnlyList<Operation<GraphAction>> history) =>
        GraphPartitions.Of(history);

    public bool TryStep(PartitionGraph state, GraphAction action, out PartitionGraph next)
    {
        next = state;
        bool isPossible = IsPossible(state, action);
        if (!isPossible || action.Outcome == Outcome.Refused)
        {
            return action.Outcome == Outcome.Unknown || isPossible == (action.Outcome == Outcome.Done);
        }

        switch (action.Kind)
        {
            case GraphActionKind.Set:
                next = state.WithNumber(action.Cell, action.Argument);
                return true;
            case GraphActionKind.Add:
                long sum = unchecked(state.NumberOf(action.Cell) + action.Argument);
                next = state.WithNumber(action.Cell, sum);
                return action.Outcome == Outcome.Unknown || sum == action.Number;
            case GraphActionKind.Get:
                return action.Outcome == Outcome.Unknown || state.NumberOf(action.Cell) == action.Number;
            case GraphActionKind.Create:
                next = state.WithNode(action.Node);
                next = action.Other is { } owner ? next.WithLink(owner, action.Node) : next;
                return true;
            case GraphActionKind.Delete:
                next = state.WithoutNode(action.Node);
                return true;
            case GraphActionKind.Link:
                next = state.WithLink(action.Node, action.Other!);
                return true;
            case GraphActionKind.Unlink:
                next = state.WithoutLink(action.Node, action.Other!);
                return true;
            default:
                return action.Outcome == Outcome.Unknown || AreNames(state.LinkedFrom(action.Node), action.Names);
        }
    }

    public ulong Hash(PartitionGraph state) => state.Hash;

    public int SizeOf(PartitionGraph state) => BytesPerEntry * (1 + state.Count);

    public bool IsRead(GraphAction action) =>
        action.Kind is GraphActionKind.Get or GraphActionKind.Neighbours || action.Outcome == Outcome.Refused;

    public GraphAction Forget(GraphAction action) => action with { Outcome = Outcome.Unknown, Number = 0, Names = [] };

    public bool Observes(GraphAction later, GraphAction earlier)
    {
        if (later.Outcome == Outcome.Refused)
        {
            return true;
        }

        // A set whose value no read observes is equivalent to no set, unless sums depend on it.
        return earlier.Kind != GraphActionKind.Set || later.Kind is GraphActionKind.Add
            || (later.Kind is GraphActionKind.Get && later.Number == earlier.Argument);
    }

    public string Describe(GraphAction action)
    {
        string target = action.IsOfProperty ? action.Cell : action.Node;
        string argument = action.Kind is GraphActionKind.Set or GraphActionKind.Add
            ? string.Create(CultureInfo.InvariantCulture, $" {action.Argument}") : string.Empty;
        string asked =
            $"{action.Kind.ToString().ToLowerInvariant()} {target}{argument}{(action.Other is { } other ? $" {other}" : string.Empty)}";
        return action switch
        {
            { Outcome: Outcome.Unknown } => asked,
            { Outcome: Outcome.Refused } => $"{asked}: refused",
            { Kind: GraphActionKind.Add or GraphActionKind.Get } =>
                string.Create(CultureInfo.InvariantCulture, $"{asked}: {action.Number}"),
            { Kind: GraphActionKind.Neighbours } => $"{asked}: {List(action.Names, action.Names.Length)}",
            _ => asked,
        };
    }

    public string DescribeState(PartitionGraph state)
    {
        IEnumerable<string> numbers = state.Numbers.Select(
            static pair => string.Create(CultureInfo.InvariantCulture, $"{pair.Key}={pair.Value}"));
        IEnumerable<string> links = state.Links.Select(static pair => $"{pair.Key}→{List(pair.Value, pair.Value.Count)}");
        string text = string.Join(" ", numbers.Concat(links));
        return text.Length == 0 ? "nothing set" : text;
    }

    private static bool IsPossible(PartitionGraph state, GraphAction action) => action.Kind switch
    {
        GraphActionKind.Create => !state.Has(action.Node) && (action.Other is null || state.Has(action.Other)),
        GraphActionKind.Link => state.Has(action.Node) && state.Has(action.Other!),
        GraphActionKind.Unlink => state.LinkedFrom(action.Node).Contains(action.Other!),
        _ => state.Has(action.Node),
    };

    private static bool AreNames(ImmutableSortedSet<string> linked, ImmutableArray<string> names)
    {
        if (linked.Count != names.Length)
        {
            return false;
        }

        int i = 0;
        foreach (string name in linked)
        {
            if (!string.Equals(name, names[i++], StringComparison.Ordinal))
            {
                return false;
            }
        }

        return true;
    }

    private static string List(IEnumerable<string> names, int count) =>
        $"{{{string.Join(", ", names.Take(ShownMax))}{(count > ShownMax ? $" and {count - ShownMax} more" : string.Empty)}}}";
}
