namespace SimGraph.Properties.Consensus.Search.Closure;

/// <summary>
/// Looks for one execution that raises an alarm. It follows whole states of the cluster, only through histories that lead to the alarm,
/// and the nearest first. It skips a state that has no new message for its history and nodes, so it may miss an execution that exists.
/// </summary>
internal sealed class WitnessSearch(StepTable table)
{
    private const int StatesMax = 2_000_000;
    private const int ReplaysMax = 1000;

    private readonly LateMessages _late = new(table);
    private readonly Dictionary<(History, PerNode States), PerNode> _seen = [];
    private readonly PriorityQueue<State, (int Distance, int Order)> _open = new();
    private Dictionary<History, int> _distances = [];
    private int _states;
    private int _replays;

    /// <summary>Whether the budget, which all alarms share, is used up.</summary>
    public bool IsExhausted => _states >= StatesMax || _replays >= ReplaysMax;

    /// <summary>Returns null if it finds none.</summary>
    public FailingExecution? Find(HistorySets alarm, CancellationToken cancellation)
    {
        _distances = DistancesTo(alarm);
        _seen.Clear();
        _open.Clear();
        Add(new State(default, StepTable.FirstStates, default, null, 0, 0));
        while (!IsExhausted && !cancellation.IsCancellationRequested && _open.TryDequeue(out State? state, out _))
        {
            for (int node = 0; node < ClosureBounds.Nodes; node++)
            {
                if (node != state.Mover && table.States[state.Nodes[state.Mover]].IsInTurn)
                {
                    continue;
                }

                int[] inputs = [.. table.Sets[state.Inboxes[node]], .. Enumerable.Range(0, table.Events)];
                foreach (int number in inputs)
                {
                    if (Try(state, node, number) is { } witness)
                    {
                        return witness;
                    }
                }
            }
        }

        return null;
    }

    private static Dictionary<History, int> DistancesTo(HistorySets goal)
    {
        Dictionary<History, int> distances = new() { [goal.History] = 0 };
        var open = new Queue<HistorySets>([goal]);
        while (open.TryDequeue(out HistorySets? reached))
        {
            foreach (HistorySets before in reached.Before)
            {
                if (distances.TryAdd(before.History, distances[reached.History] + 1))
                {
                    open.Enqueue(before);
                }
            }
        }

        return distances;
    }

    private FailingExecution? Try(State state, int node, int input)
    {
        try
        {
            if (table.Of(state.Nodes[node], input, state.History) is { } step)
            {
                History history = step.Observation is null ? state.History : table.Histories.After(state.History, step.Observation);
                PerNode inboxes = state.Inboxes.Union(step.Sent, table.Sets);
                Add(new State(history, state.Nodes.With(node, step.Target), inboxes, state, node, input));
                Add(new State(history, state.Nodes.With(node, step.Continued), inboxes, state, node, input));
            }

            return null;
        }
        catch (Exception failure) when (NodeDriver.IsViolation(failure))
        {
            List<WitnessMove> moves = [new(node, table.InputsOf(node)[input], table.States[state.Nodes[node]].End)];
            for (State at = state; at.Before is not null; at = at.Before)
            {
                TurnEnd? end = table.States[at.Nodes[at.Mover]].IsInTurn ? null : table.States[at.Before.Nodes[at.Mover]].End;
                moves.Insert(0, new WitnessMove(at.Mover, table.InputsOf(at.Mover)[at.Input], end));
            }

            moves.RemoveAll(static move => move.Input.Kind == ClosureInputKind.BeginLostTurn);
            _replays++;
            return FailingExecution.Shortest(moves, table.Driver);
        }
    }

    private void Add(State state)
    {
        if (!_distances.TryGetValue(state.History, out int distance))
        {
            return;
        }

        bool isKnown = _seen.TryGetValue((state.History, state.Nodes), out PerNode before);
        PerNode messages = before.Union(_late.Without(state.Inboxes, state.History.Terms), table.Sets);
        if (!isKnown || messages != before)
        {
            _seen[(state.History, state.Nodes)] = messages;
            _open.Enqueue(state, (distance, _states++));
        }
    }

    private sealed record State(History History, PerNode Nodes, PerNode Inboxes, State? Before, int Mover, int Input);
}
