namespace SimGraph.Coyote.Engine;

/// <summary>The hashes of the states that the schedules of one test have reached. Its members contain no scheduling point.</summary>
internal sealed class VisitedStates
{
    private readonly SortedSet<ulong> _all = [];
    private readonly SortedSet<ulong> _new = [];

    internal int Count => _all.Count;

    internal void Add(ulong state)
    {
        if (_all.Add(state))
        {
            _new.Add(state);
        }
    }

    /// <summary>Returns the states that were first reached since the previous call.</summary>
    internal ulong[] TakeNew()
    {
        ulong[] states = _new.ToArray();
        _new.Clear();
        return states;
    }
}
