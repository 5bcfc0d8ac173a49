// The search of Wing and Gong ("Testing and verifying concurrent objects", 1993) with Lowe's memoization, applied to each partition as in
// Horn and Kroening ("Faster linearizability checking via P-compositionality", 2015). It picks an operation that no unplaced operation
// precedes in real time, applies it if the model allows, and continues. It backtracks on reaching the response of an unplaced operation.
//
// Three observations prune the search. A read that fits now can always be placed now, so it has no alternatives on backtracking. An
// operation with an unknown outcome that would change nothing now can be skipped now. Of two equal operations, the one that was both called
// and answered earlier can go first.
//
// The search is iterative, because its depth is the length of the history. It uses no clock and no randomness; its limits are steps,
// estimated bytes, and an optional deadline from the caller.

namespace SimGraph.Simulation.Linearizability.Search;

/// <summary>Searches for a linearization of one partition. It stops when its budget runs out, and can resume with a new one.</summary>
internal sealed class LinearizabilitySearch<TState, TAction>
    where TState : IEquatable<TState>
    where TAction : IEquatable<TAction>
{
    private const int None = -1;
    private readonly ISequentialModel<TState, TAction> _model;
    private readonly TAction[] _actions;
    private readonly bool[] _isPending;
    private readonly bool[] _isForced;
    private readonly int[] _twin;
    private readonly int[] _bit;
    private readonly EventList _events;
    private readonly OperationSet _ordered;
    private readonly VisitedConfigurations<TState, TAction> _visited;
    private readonly int[] _order;
    private readonly TState[] _before;
    private TState _state;
    private int _depth;
    private int _unanswered;
    private int _place;
    private int _blocked;

    public LinearizabilitySearch(ISequentialModel<TState, TAction> model, Partition<TState, TAction> partition)
    {
        IReadOnlyList<Operation<TAction>> operations = partition.Operations;
        int count = operations.Count;
        _model = model;
        _actions = new TAction[count];
        _isPending = new bool[count];
        _isForced = new bool[count];
        for (int i = 0; i < count; i++)
        {
            _actions[i] = operations[i].Action;
            _isPending[i] = operations[i].IsPending;
            _isForced[i] = !_isPending[i] && model.IsRead(_actions[i]);
            _unanswered += _isPending[i] ? 0 : 1;
        }

        int[] events = EventOrder.Of(operations);
        _twin = Twins(operations, events);
        _ordered = new OperationSet(count - _unanswered, _unanswered);
        _bit = Bits(events);
        _events = new EventList(count, events);
        _visited = new VisitedConfigurations<TState, TAction>(model);
        _order = new int[count];
        _before = new TState[count];
        _state = partition.Initial;
        _place = _events.After(EventList.Head);
    }

    /// <summary>Continues until there is a verdict or the budget runs out.</summary>
    public Linearization Run(CheckBudget budget)
    {
        while (_unanswered > 0)
        {
            if (!budget.TrySpend(_visited.Bytes))
            {
                return Result(Verdict.Unknown);
            }

            if (_events.IsCall(_place))
            {
                _place = _events.After(TryPlace(_events.OperationAt(_place)) ? EventList.Head : _place);
                continue;
            }

            _blocked = Math.Max(_blocked, _place);
            int last = TakeBack();
            if (last == None)
            {
                return Result(Verdict.NotLinearizable);
            }

            _place = _events.After(_events.CallOf(last));
        }

        return Result(Verdict.Linearizable);
    }

    private Linearization Result(Verdict verdict) => new(
        verdict,
        verdict == Verdict.Linearizable ? _order[.._depth] : [],
        _visited.Count,
        _blocked == EventList.Head ? None : _events.OperationAt(_blocked));

    private bool TryPlace(int number)
    {
        int twin = _twin[number];
        if (twin != None && !_ordered.Contains(_bit[twin]))
        {
            return false;
        }

        bool isPending = _isPending[number];
        if (!_model.TryStep(_state, _actions[number], out TState next) || (isPending && next.Equals(_state)))
        {
            return false;
        }

        _ordered.Flip(_bit[number]);
        if (!_isForced[number] && !_visited.Add(_ordered, next))
        {
            _ordered.Flip(_bit[number]);
            return false;
        }

        _order[_depth] = number;
        _before[_depth++] = _state;
        _state = next;
        _events.Lift(number);
        _unanswered -= isPending ? 0 : 1;
        return true;
    }

    /// <summary>Undoes placements up to the last one that has an alternative, and returns that operation or None.</summary>
    private int TakeBack()
    {
        while (_depth > 0)
        {
            int last = _order[--_depth];
            _state = _before[_depth];
            _ordered.Flip(_bit[last]);
            _events.Restore(last);
            _unanswered += _isPending[last] ? 0 : 1;
            if (!_isForced[last])
            {
                return last;
            }
        }

        return None;
    }

    /// <summary>
    /// Finds for each operation an equal one that was called earlier and answered no later. In any order that has the two reversed they can
    /// be swapped, so such orders need not be tried.
    /// </summary>
    private int[] Twins(IReadOnlyList<Operation<TAction>> operations, int[] events)
    {
        int[] twins = new int[operations.Count];
        Array.Fill(twins, None);
        var last = new Dictionary<TAction, int>();
        foreach (int call in events)
        {
            int number = EventOrder.OperationOf(call);
            if (!EventOrder.IsCall(call) || _isForced[number])
            {
                continue;
            }

            if (last.TryGetValue(_actions[number], out int before) && operations[before].ReturnedAt <= operations[number].ReturnedAt)
            {
                twins[number] = before;
            }

            last[_actions[number]] = number;
        }

        return twins;
    }

    /// <summary>Assigns bits in call order, which keeps the stored part of a set short.</summary>
    private int[] Bits(int[] events)
    {
        int[] bits = new int[_actions.Length];
        int pending = 0;
        int answered = _ordered.FirstAnswered;
        foreach (int call in events)
        {
            if (EventOrder.IsCall(call))
            {
                int number = EventOrder.OperationOf(call);
                bits[number] = _isPending[number] ? pending++ : answered++;
            }
        }

        return bits;
    }
}
