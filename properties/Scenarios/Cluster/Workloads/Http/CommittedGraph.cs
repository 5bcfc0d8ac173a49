using System.Collections.Immutable;
using SimGraph.Storage.Graph;

namespace SimGraph.Properties.Cluster.Workloads.Http;

/// <summary>
/// A model of the elements that clients may see at each log index, built from the committed commands. It omits import records
/// and their edges.
/// </summary>
internal sealed class CommittedGraph(ClusterUnderTest cluster)
{
    private const string RecordLabel = "simgraph-import";

    private readonly List<State> _states =
        [new(0, ImmutableSortedDictionary<ulong, ImmutableHashSet<string>>.Empty, ImmutableSortedDictionary<ulong, (ulong, ulong)>.Empty)];
    private readonly List<ulong> _commands = [];
    private readonly HashSet<string> _indexesBegun = [];
    private ulong _newest;

    /// <summary>The highest index that any member has applied.</summary>
    public ulong ReadNewest() => CatchUp()._newest;

    /// <summary>The indexes of the commands that were not refused.</summary>
    public IReadOnlyList<ulong> ReadCommands() => CatchUp()._commands;

    /// <summary>The property keys for which a step of an index build was applied.</summary>
    public HashSet<string> ReadIndexesBegun() => CatchUp()._indexesBegun;

    public State ReadCurrent() => CatchUp()._states[^1];

    /// <summary>Returns every state that was current at some index of the inclusive range.</summary>
    public IEnumerable<State> Between(ulong first, ulong last) =>
        CatchUp()._states.Skip(_states.FindLastIndex(state => state.Index <= first)).TakeWhile(state => state.Index <= last);

    private CommittedGraph CatchUp()
    {
        while (_newest < cluster.Commits.NewestApplied)
        {
            if (cluster.Model.ChangeAt(++_newest) is { } change)
            {
                Add(_newest, change.Command, change.Outcome);
            }
        }

        return this;
    }

    private void Add(ulong index, GraphCommand command, GraphOutcome outcome)
    {
        _commands.Add(index);
        State state = _states[^1];
        for (int i = 0; i < command.Operations.Length; i++)
        {
            state = Apply(state, command.Operations[i], outcome.Results[i], outcome.Results);
            if (command.Operations[i] is BuildIndex step)
            {
                _indexesBegun.Add(step.Key);
            }
        }

        if (!ReferenceEquals(state, _states[^1]))
        {
            _states.Add(state with { Index = index });
        }
    }

    private static State Apply(State state, GraphOperation operation, OperationResult result, ImmutableArray<OperationResult> results)
    {
        return operation switch
        {
            CreateNode create when !create.Labels.Contains(RecordLabel) || !create.Properties.TryGet("import", out _) =>
                SetLabels(result.Element.Value, [.. create.Labels]),
            UpsertNode upsert when result.Kind == OperationResultKind.Element => Apply(state, upsert.ToCreateNode(), result, results),
            AddLabel add => SetLabels(Id(add.Node), state.Nodes[Id(add.Node)].Add(add.Label)),
            RemoveLabel remove => SetLabels(Id(remove.Node), state.Nodes[Id(remove.Node)].Remove(remove.Label)),
            CreateEdge edge when state.Nodes.ContainsKey(Id(edge.From)) =>
                state with { Edges = state.Edges.Add(result.Element.Value, (Id(edge.From), Id(edge.To))) },
            DeleteEdge delete => state with { Edges = state.Edges.Remove(Id(delete.Edge)) },
            DeleteNode delete => RemoveNode(state, Id(delete.Node)),
            _ => state,
        };

        ulong Id(ElementReference reference) => reference.Resolve(results.AsSpan()).Value;
        State SetLabels(ulong node, ImmutableHashSet<string> labels) => state with { Nodes = state.Nodes.SetItem(node, labels) };
    }

    private static State RemoveNode(State state, ulong node) => state with
    {
        Nodes = state.Nodes.Remove(node),
        Edges = state.Edges.RemoveRange(
            state.Edges.Where(edge => edge.Value.From == node || edge.Value.To == node).Select(static edge => edge.Key)),
    };

    /// <summary>The labels of each node and the ends of each edge, from an index on.</summary>
    public sealed record State(
        ulong Index,
        ImmutableSortedDictionary<ulong, ImmutableHashSet<string>> Nodes,
        ImmutableSortedDictionary<ulong, (ulong From, ulong To)> Edges);
}
