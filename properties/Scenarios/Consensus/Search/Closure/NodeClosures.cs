namespace SimGraph.Properties.Consensus.Search.Closure;

/// <summary>The states that a node can be in, and the messages that it can have sent, after some of its steps.</summary>
internal sealed record StepResults(int States, PerNode Sent);

/// <summary>All that a node can do in one history.</summary>
/// <param name="Internal">The result of any number of steps that leave the history as it is.</param>
/// <param name="Checks">What those steps show to the checker.</param>
/// <param name="Exits">The steps that may change the history.</param>
internal sealed record NodeClosure(StepResults Internal, Observation[] Checks, (Observation Observation, StepResults Results)[] Exits);

/// <summary>Computes closures. Most histories give a node the same states and messages as an earlier one, and share its closure.</summary>
/// <param name="table">The steps.</param>
/// <param name="late">Null if late messages stay in the inboxes.</param>
internal sealed class NodeClosures(StepTable table, LateMessages? late)
{
    private readonly Dictionary<(int States, int Inbox), NodeClosure> _known = [];
    private readonly int[][] _standIns =
        [.. Enumerable.Range(0, ClosureBounds.Nodes).Select(node => late?.StandInsFor(node).ToArray() ?? [])];

    /// <exception cref="ProtocolViolationException">A check fails.</exception>
    public NodeClosure Of(int node, int states, int inbox, in History history)
    {
        if (!_known.TryGetValue((states, inbox), out NodeClosure? closure))
        {
            List<int> inputs = [.. Enumerable.Range(0, table.Events), .. table.Sets[inbox]];
            inputs.AddRange(history.Terms[node] > 0 ? _standIns[node] : []);
            closure = Close(states, [.. inputs], history);
            _known[(states, inbox)] = _known[(closure.Internal.States, inbox)] = closure;
        }

        return closure;
    }

    private NodeClosure Close(int states, int[] inputs, in History history)
    {
        int mark = table.NextMark();
        var open = new Queue<int>(table.Sets[states]);
        var results = new Collector([.. open]);
        HashSet<Observation> checks = [];
        Dictionary<Observation, Collector> exits = [];
        while (open.TryDequeue(out int state))
        {
            foreach (int input in inputs)
            {
                if (table.Of(state, input, history) is not { } step || step.Mark == mark)
                {
                    continue;
                }

                step.Mark = mark;
                if (step.Observation is { MayChangeHistory: true })
                {
                    if (!exits.TryGetValue(step.Observation, out Collector? exit))
                    {
                        exits[step.Observation] = exit = new Collector([]);
                    }

                    exit.Add(step, table.Sets, open: null);
                    continue;
                }

                if (step.Observation is not null)
                {
                    checks.Add(step.Observation);
                }

                results.Add(step, table.Sets, open);
            }
        }

        return new NodeClosure(
            results.Results(table.Sets), [.. checks], [.. exits.Select(exit => (exit.Key, exit.Value.Results(table.Sets)))]);
    }

    private sealed class Collector(HashSet<int> states)
    {
        private PerNode _sent;

        /// <summary>Also appends the new states to <paramref name="open"/>.</summary>
        public void Add(ClosureStep step, NumberSets sets, Queue<int>? open)
        {
            _sent = _sent.Union(step.Sent, sets);
            foreach (int state in (ReadOnlySpan<int>)[step.Target, step.Continued])
            {
                if (states.Add(state))
                {
                    open?.Enqueue(state);
                }
            }
        }

        public StepResults Results(NumberSets sets) => new(sets.Of(states), _sent);
    }
}
