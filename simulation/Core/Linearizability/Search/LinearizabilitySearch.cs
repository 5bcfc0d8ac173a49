// The search of Wing and Gong ("Testing and verifying concurrent objects", 1993) with Lowe's memory, as Horn and Kroening ("Faster
// linearizability checking via P-compositionality", 2015) apply it to each partition: take an operation that nothing unordered precedes
// in real time, apply it if the model permits, go on; at an answer whose operation found no place, go back.
//
// Three observations keep it small. A read that fits now can always be placed now, so there is nothing to try when it is taken back. An
// operation of unknown outcome that changes nothing now can be left out now. Of several equal operations, one that was called and
// answered before another may go first.
//
// No recursion: the depth is the length of the history. Pure: no clock, no randomness; limits are steps, estimated bytes, and a deadline
// that the caller may give.

namespace SimGraph.Simulation.Linearizability.Search;

/// <summary>Looks for an order of one partition's operations. It can be interrupted by its budget and go on with another one.</summary>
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

    /// <summary>Goes on until a verdict or the end of the budget.</summary>
    public SearchResult Run(SearchBudget budget)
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

    private SearchResult Result(Verdict verdict) => new(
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

    /// <summary>Takes back the last placement that has an alternative; none if there is no such.</summary>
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
    /// For each operation an equal one that was called before it and answered no later. In an order in which the two stand the other way
    /// round they can change places, so that order need not be tried.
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

    /// <summary>Bits in the order of the calls, so that what is saved of a set is short.</summary>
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
