// A thread-modular search of three real cores. For each history it keeps the states that each node can be in, and
// the messages that can be on their way, and lets these sets grow until no step adds to them. It never forms their product. A message
// stays for ever, which stands for any loss, delay, repetition and order.
//
// A history is what the nodes share: their disks, and what the checker remembers. An example is "node 1 has voted for itself in term 1,
// and the other disks are empty". In it, node 1 may be a candidate or, after a crash, a follower. Resending its request for votes is an
// internal step, which stays in that history. The vote of node 2 writes to a disk, so it is an exit to the next history.
//
// A step gives a node one input, and has two results: the node after its Ready, and the node that takes another input first. Both belong
// to the history in which the turn has ended, so a turn of any length needs no history of its own.
//
// The sets contain every state of every execution within the bounds, so a search without an alarm holds for all of them. The reverse is
// not true: an alarm may combine states that no single execution has. So WitnessSearch looks for an execution that raises it.
//
// The proof is an induction over the steps of an execution: each node's state and each message sent so far are in the sets of the
// execution's history. A lost message is one that the execution does not use, and a copy is one that it uses twice. These reductions need
// more:
// - After each input, the history and the messages are those that would follow if the turn ended there. Messages that leave sooner only
//   add executions. This assumes that the core neither reads nor changes the messages in its outbox.
// - No other node moves during a turn. A node takes no input while it writes, so its whole turn can happen at the moment of its Ready.
// - Reads are not part of the history. Their evidence is checked instead: the index is of the leader's term and at least its commit index
//   when the read began, and a quorum has answered a later round, each node in its present term.
// - Six messages of term 0 stand for all messages of terms that the receiver has left. The search checks that each such message does
//   nothing, or the same as one of the six. Otherwise it starts again without this reduction.
// - The checker forgets the votes and the leader of a term that the nodes have left, and its entries that no log holds. It checks that a
//   term never goes back, and that a node votes only in its present term.
// - The nodes begin to write in the order of their ids. This assumes that the core treats all ids alike.
// - States with the same 64-bit hash count as one. This assumes that no hashes collide, and that the fields which NodeHash leaves out do
//   not matter. A defect in such a field can escape, for example a follower that reads what it knew as a leader.
//
// ClosureSearchTests checks that the closure contains the states that the plain search reaches. RealTurnTests follows the turns of whole
// simulated nodes through the table of steps; its runs have no snapshots, and one entry in each append. Changes of the membership are left
// to RoundSpace, because they need a fourth node and more entries than these bounds have room for.

namespace SimGraph.Properties.Consensus.Search.Closure;

internal sealed class ClosureSearch(ClosureBounds bounds, int historiesMax)
{
    // A core that heeds late messages shows that early, and the search should not get far before it starts again.
    private const int VisitsBeforeEarlyCheck = 512;
    private const int VisitsPerReport = 1024;

    private readonly StepTable _table = new(bounds);
    private readonly Dictionary<History, HistorySets> _byHistory = [];
    private readonly PriorityQueue<HistorySets, long> _open = new();
    private LateMessages? _late;

    /// <summary>For each history, the states that each of the three nodes can be in between its turns.</summary>
    public IEnumerable<CoreNode[][]> StatesByHistory => _byHistory.Values.Select(reached => Enumerable.Range(0, ClosureBounds.Nodes)
        .Select(node => Array.ConvertAll(_table.Sets[_table.BetweenTurns(reached.States[node])], state => _table.States[state].Node))
        .ToArray());

    public ClosureResult Run(Action<ClosureResult> progress, CancellationToken cancellation)
    {
        _late = new LateMessages(_table);
        if (Search(new NodeClosures(_table, _late), progress, cancellation) is { } result)
        {
            return result;
        }

        _late = null;
        _byHistory.Clear();
        _open.Clear();
        return Search(new NodeClosures(_table, late: null), progress, cancellation)!;
    }

    /// <summary>Returns null if late messages have effects for which their stand-ins do not account.</summary>
    private ClosureResult? Search(NodeClosures closures, Action<ClosureResult> progress, CancellationToken cancellation)
    {
        PerNode first = StepTable.FirstStates;
        NumberSets sets = _table.Sets;
        Enter(default, null, new PerNode(sets.Of([first[0]]), sets.Of([first[1]]), sets.Of([first[2]])), default);
        var witnesses = new WitnessSearch(_table);
        string? unconfirmed = null;
        for (long visits = 1; _open.TryDequeue(out HistorySets? reached, out _); visits++)
        {
            if (_byHistory.Count > historiesMax || witnesses.IsExhausted || cancellation.IsCancellationRequested)
            {
                return Result(isComplete: false) with { Alarm = unconfirmed };
            }

            try
            {
                Visit(reached, closures);
            }
            catch (Exception failure) when (NodeDriver.IsViolation(failure))
            {
                if (witnesses.Find(reached, cancellation) is { } witness)
                {
                    return Result(isComplete: false) with { Alarm = witness.Violation, Script = witness.Script };
                }

                // The search can no longer be complete, but a defect often raises a false alarm before a true one.
                unconfirmed ??= failure.Message;
                reached.IsOpen = false;
            }

            if (visits % VisitsPerReport == 0)
            {
                progress(Result(isComplete: false));
            }

            if ((visits == VisitsBeforeEarlyCheck || _open.Count == 0) && _late?.AreHarmless() == false)
            {
                return null;
            }
        }

        return Result(isComplete: unconfirmed is null) with { Alarm = unconfirmed };
    }

    private ClosureResult Result(bool isComplete) => new(_byHistory.Count, _table.States.Count, isComplete);

    private void Visit(HistorySets reached, NodeClosures known)
    {
        History history = reached.History;
        var closures = new NodeClosure[ClosureBounds.Nodes];
        for (int node = 0, stable = 0; stable < ClosureBounds.Nodes; node = (node + 1) % ClosureBounds.Nodes)
        {
            closures[node] = known.Of(node, reached.States[node], reached.Inboxes[node], history);
            PerNode inboxes = reached.Inboxes.Union(Current(closures[node].Internal.Sent, history), _table.Sets);
            stable = inboxes == reached.Inboxes ? stable + 1 : 1;
            reached.States = reached.States.With(node, closures[node].Internal.States);
            reached.Inboxes = inboxes;
        }

        reached.IsOpen = false;
        (PerNode all, PerNode messages) = (reached.States, reached.Inboxes);
        var states = new PerNode(_table.BetweenTurns(all.First), _table.BetweenTurns(all.Second), _table.BetweenTurns(all.Third));
        for (int node = 0; node < ClosureBounds.Nodes; node++)
        {
            foreach (Observation observation in closures[node].Checks)
            {
                _table.Histories.After(history, observation);
            }

            // The nodes are interchangeable, so it is enough that they begin to write to their disks in the order of their ids.
            if (node > 0 && history.Terms[node] == 0 && history.Terms[node - 1] == 0)
            {
                continue;
            }

            foreach ((Observation observation, StepResults exit) in closures[node].Exits)
            {
                History after = _table.Histories.After(history, observation);
                PerNode kept = after.Terms == history.Terms ? messages : Current(messages, after);
                Enter(after, reached, states.With(node, exit.States), kept.Union(Current(exit.Sent, after), _table.Sets));
            }
        }
    }

    private PerNode Current(PerNode inboxes, in History history) => _late?.Without(inboxes, history.Terms) ?? inboxes;

    private void Enter(in History history, HistorySets? from, PerNode states, PerNode inboxes)
    {
        if (!_byHistory.TryGetValue(history, out HistorySets? reached))
        {
            _byHistory[history] = reached = new HistorySets(history);
        }

        if (from is not null && (reached.Before.Count == 0 || reached.Before[^1] != from))
        {
            reached.Before.Add(from);
        }

        states = reached.States.Union(states, _table.Sets);
        inboxes = reached.Inboxes.Union(inboxes, _table.Sets);
        if (!reached.IsOpen && (states, inboxes) != (reached.States, reached.Inboxes))
        {
            reached.IsOpen = true;
            _open.Enqueue(reached, _table.Histories.Rank(history));
        }

        (reached.States, reached.Inboxes) = (states, inboxes);
    }
}
