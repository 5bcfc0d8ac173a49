namespace SimGraph.Simulation.Linearizability.Search;

/// <summary>
/// The calls and responses of a history in time order, as a doubly linked list. An operation is lifted out when it is linearized, and
/// restored in reverse order on backtracking (Wing and Gong, 1993). Operations with an unknown outcome have only a call.
/// </summary>
internal sealed class EventList
{
    /// <summary>The sentinel before the first event and after the last.</summary>
    public const int Head = 0;

    private readonly int[] _next;
    private readonly int[] _previous;
    private readonly int[] _events;
    private readonly int[] _places;

    /// <param name="operations">The number of operations.</param>
    /// <param name="events">See <see cref="EventOrder"/>.</param>
    public EventList(int operations, int[] events)
    {
        _events = events;
        _next = new int[events.Length + 1];
        _previous = new int[events.Length + 1];
        _places = new int[2 * operations];
        for (int place = 1; place <= events.Length; place++)
        {
            _places[events[place - 1]] = place;
            _previous[place] = place - 1;
            _next[place - 1] = place;
        }

        _previous[Head] = events.Length;
    }

    /// <summary>Returns the next event; <see cref="Head"/> after the last.</summary>
    public int After(int place) => _next[place];

    public bool IsCall(int place) => EventOrder.IsCall(_events[place - 1]);

    public int OperationAt(int place) => EventOrder.OperationOf(_events[place - 1]);

    public int CallOf(int operation) => _places[2 * operation];

    public void Lift(int operation)
    {
        Unlink(_places[2 * operation]);
        int answer = _places[(2 * operation) + 1];
        if (answer != Head)
        {
            Unlink(answer);
        }
    }

    /// <summary>Restores the most recently lifted operation.</summary>
    public void Restore(int operation)
    {
        int answer = _places[(2 * operation) + 1];
        if (answer != Head)
        {
            Link(answer);
        }

        Link(_places[2 * operation]);
    }

    private void Unlink(int place)
    {
        _next[_previous[place]] = _next[place];
        _previous[_next[place]] = _previous[place];
    }

    private void Link(int place)
    {
        _next[_previous[place]] = place;
        _previous[_next[place]] = place;
    }
}
