// A thread-modular search of three real cores (docs/decisions/0062). For each history it keeps the states that each node can be in, and
// the messages that can be on their way, and lets these sets grow until no step adds to them. It never forms their product. A message
// stays for ever, which stands for any loss, delay, repetition and order.
//
// The sets contain every state of every execution within the bounds, so a search without an alarm holds for all of them. The reverse is
// not true: an alarm may combine states that no single execution has. So WitnessSearch looks for an execution that raises it.

namespace SimGraph.Properties.Consensus.Search.Closure;

internal sealed class ClosureSearch(ClosureBounds bounds, int historiesMax)
{
    // A core that heeds late messages shows that early, and the search should not get far before it starts again.
    private const int VisitsBeforeEarlyCheck = 512;
    private const int VisitsPerReport = 1024;

    private readonly StepTable _table = new(bounds);
    private readonly Dictionary<History, Place> _places = [];
    private readonly PriorityQueue<Place, long> _open = new();
    private LateMessages? _late;

    /// <summary>For each history, the states that each of the three nodes can be in.</summary>
    public IEnumerable<CoreNode[][]> StatesByHistory => _places.Values.Select(place => Enumerable.Range(0, ClosureBounds.Nodes)
        .Select(node => Array.ConvertAll(_table.Sets[place.States[node]], state => _table.States[state])).ToArray());

    public ClosureResult Run(Action<ClosureResult> progress, CancellationToken cancellation)
    {
        _late = new LateMessages(_table);
        if (Search(new NodeClosures(_table, _late), progress, cancellation) is { } result)
        {
            return result;
        }

        _late = null;
        _places.Clear();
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
        for (long visits = 1; _open.TryDequeue(out Place? place, out _); visits++)
        {
            if (_places.Count > historiesMax || witnesses.IsExhausted || cancellation.IsCancellationRequested)
            {
                return Result(isComplete: false) with { Alarm = unconfirmed };
            }

            try
            {
                Visit(place, closures);
            }
            catch (Exception failure) when (NodeDriver.IsViolation(failure))
            {
                if (witnesses.Find(place, cancellation) is { } witness)
                {
                    return Result(isComplete: false) with { Alarm = witness.Violation, Script = witness.Script };
                }

                // The search can no longer be complete, but a defect often raises a false alarm before a true one.
                unconfirmed ??= failure.Message;
                place.IsOpen = false;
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

    private ClosureResult Result(bool isComplete) => new(_places.Count, _table.States.Count, isComplete);

    private void Visit(Place place, NodeClosures known)
    {
        History history = place.History;
        var closures = new NodeClosure[ClosureBounds.Nodes];
        for (int node = 0, stable = 0; stable < ClosureBounds.Nodes; node = (node + 1) % ClosureBounds.Nodes)
        {
            closures[node] = known.Of(node, place.States[node], place.Inboxes[node], history);
            PerNode inboxes = place.Inboxes.Union(Current(closures[node].Inside.Sent, history), _table.Sets);
            stable = inboxes == place.Inboxes ? stable + 1 : 1;
            place.States = place.States.With(node, closures[node].Inside.States);
            place.Inboxes = inboxes;
        }

        place.IsOpen = false;
        (PerNode states, PerNode messages) = (place.States, place.Inboxes);
        for (int node = 0; node < ClosureBounds.Nodes; node++)
        {
            foreach (Sight sight in closures[node].Checks)
            {
                _table.Histories.After(history, sight);
            }

            // The nodes are interchangeable, so it is enough that they begin to write to their disks in the order of their ids.
            if (node > 0 && history.Terms[node] == 0 && history.Terms[node - 1] == 0)
            {
                continue;
            }

            foreach ((Sight sight, Reach exit) in closures[node].Exits)
            {
                History after = _table.Histories.After(history, sight);
                PerNode kept = after.Terms == history.Terms ? messages : Current(messages, after);
                Enter(after, place, states.With(node, exit.States), kept.Union(Current(exit.Sent, after), _table.Sets));
            }
        }
    }

    private PerNode Current(PerNode inboxes, in History history) => _late?.Without(inboxes, history.Terms) ?? inboxes;

    private void Enter(in History history, Place? from, PerNode states, PerNode inboxes)
    {
        if (!_places.TryGetValue(history, out Place? place))
        {
            _places[history] = place = new Place(history);
        }

        if (from is not null && (place.Before.Count == 0 || place.Before[^1] != from))
        {
            place.Before.Add(from);
        }

        states = place.States.Union(states, _table.Sets);
        inboxes = place.Inboxes.Union(inboxes, _table.Sets);
        if (!place.IsOpen && (states, inboxes) != (place.States, place.Inboxes))
        {
            place.IsOpen = true;
            _open.Enqueue(place, _table.Histories.Rank(history));
        }

        (place.States, place.Inboxes) = (states, inboxes);
    }
}
