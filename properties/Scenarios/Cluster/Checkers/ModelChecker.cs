// Comparing replicas with each other cannot find a mistake that all of them make. So the committed log is also applied to the reference
// model of the graph, and to a model of the sessions that decides which entries take effect.

using SimGraph.Cluster.Consensus;
using SimGraph.Properties.Storage.Graph.Model;
using SimGraph.Properties.Tracing;
using SimGraph.Replication.StateMachine;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Graph;
using SimGraph.Storage.Log;
using SimGraph.Storage.Lsm;

namespace SimGraph.Properties.Cluster.Checkers;

/// <summary>Compares the outcome of each committed command, and the final graph, with the model.</summary>
internal sealed class ModelChecker(World world, int sessionsMax)
{
    private static readonly ElementId LastId = new(ulong.MaxValue);
    private readonly GraphState _graph = new();
    private readonly List<(GraphChange? Change, GraphValue After)> _entries = [(null, GraphValue.Empty)];
    private readonly SortedDictionary<ulong, (ulong LastRequest, ulong LastUsed)> _sessions = [];
    private readonly Dictionary<(ulong Session, ulong Request), GraphOutcome> _outcomes = [];

    /// <summary>The graph after the newest committed entry.</summary>
    public GraphValue Graph => _graph.Value;

    public IEnumerable<IndexDefinition> UnfinishedIndexes => _graph.ListIndexes().Except(_graph.ListCompleteIndexes());

    /// <summary>The change that a committed entry makes to the graph; null if it makes none.</summary>
    public GraphChange? ChangeAt(ulong index) => _entries[(int)index].Change;

    /// <summary>The outcome of a client's write; null if no committed entry has executed it.</summary>
    public GraphOutcome? OutcomeOf((ulong Session, ulong Request) write) => _outcomes.GetValueOrDefault(write);

    /// <summary>Called in log order, when the first node commits an entry.</summary>
    public void Committed(LogEntry entry)
    {
        GraphChange? change = entry.Kind switch
        {
            LogEntryKind.Command or LogEntryKind.UnboundedCommand => Execute(ClientCommand.Decode(entry.Payload), entry.Index),
            LogEntryKind.IndexStep when UnfinishedIndexes.ToArray() is [var index, ..] =>
                Change(new BuildIndex(index.Target, index.Key), entry.Index) ?? Change(new DropIndex(index.Target, index.Key), entry.Index),
            _ => null,
        };
        _entries.Add((change, _graph.Value));
    }

    public void Applied(NodeId node, LogEntry entry, ReplicatedStateMachine state)
    {
        GraphOutcome? expected = ChangeAt(entry.Index)?.Outcome;
        if (!Equals(expected, state.LastChange?.Outcome))
        {
            world.Fail(
                ViolationClass.Safety, "graph.outcome",
                $"n{node} applies entry {entry.Index}, {RaftText.ContentOf(entry)}, with the result: {TextOf(state.LastChange?.Outcome)}. "
                    + $"The model expects: {TextOf(expected)}");
        }

        static string TextOf(GraphOutcome? outcome) => outcome?.ToString() ?? "no change";
    }

    /// <summary>Compares every element and every index of a node's graph.</summary>
    public async Task CompareAsync(NodeId node, GraphStore store, CancellationToken cancellationToken)
    {
        using LsmSnapshot snapshot = store.TakeSnapshot();
        var expected = new GraphState(_entries[(int)snapshot.Sequence].After);
        List<GraphNode> nodes = [];
        for (bool more = true; more;)
        {
            NodePage page = await store.ListNodesAsync(
                After(nodes.LastOrDefault()?.Id), LastId, GraphLimits.ElementsPerAnswerMax, snapshot, cancellationToken);
            nodes.AddRange(page.Nodes);
            more = page.More;
        }

        List<GraphEdge> edges = [];
        for (bool more = true; more;)
        {
            EdgePage page = await store.ListEdgesAsync(
                After(edges.LastOrDefault()?.Id), LastId, GraphLimits.ElementsPerAnswerMax, snapshot, cancellationToken);
            edges.AddRange(page.Edges);
            more = page.More;
        }

        IReadOnlyList<IndexStatus> indexes = await store.ListIndexesAsync(snapshot, cancellationToken);
        Compare(nodes, expected.ListNodes());
        Compare(edges, expected.ListEdges());
        Compare([.. indexes.Select(static index => index.Definition)], expected.ListIndexes());
        world.CountPromise("the graph agrees with a reference model of the committed log");

        static ElementId After(ElementId? last) => new((last?.Value ?? 0) + 1);

        void Compare<T>(List<T> found, IReadOnlyCollection<T> modelled)
        {
            if (!found.SequenceEqual(modelled))
            {
                world.Fail(
                    ViolationClass.Safety, "graph.content",
                    $"at entry {snapshot.Sequence}, only n{node} has [{string.Join(", ", found.Except(modelled).Take(2))}], and only the "
                        + $"model has [{string.Join(", ", modelled.Except(found).Take(2))}]");
            }
        }
    }

    private GraphChange? Change(GraphOperation operation, ulong index) =>
        new GraphCommand(operation) is var command && _graph.Apply(command, index) is { IsApplied: true } outcome
            ? new GraphChange(command, outcome) : null;

    private GraphChange? Execute(ClientCommand request, ulong index)
    {
        if (request.Kind != ClientCommandKind.Write)
        {
            if (_sessions.Count == sessionsMax)
            {
                _sessions.Remove(_sessions.MinBy(static open => open.Value.LastUsed).Key);
            }

            _sessions.Add(index, (0, index));
            return null;
        }

        if (!_sessions.TryGetValue(request.Session, out (ulong LastRequest, ulong LastUsed) session))
        {
            return null;
        }

        _sessions[request.Session] = (Math.Max(session.LastRequest, request.Request), index);
        if (request.Request <= session.LastRequest)
        {
            return null;
        }

        var command = GraphCommand.Decode(request.GraphCommand.Span);
        GraphOutcome outcome = _outcomes[(request.Session, request.Request)] = _graph.Apply(command, index);
        return outcome.IsApplied ? new GraphChange(command, outcome) : null;
    }
}
