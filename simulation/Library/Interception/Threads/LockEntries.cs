namespace SimGraph.Simulation.Interception.Threads;

/// <summary>Counts how often in a row one step has taken the same lock.</summary>
internal sealed class LockEntries
{
    private const int RepeatsMax = 20_000;

    private object? _gate;
    private long _turn;
    private int _repeats;

    /// <summary>Counts an entry, and returns whether the step should now let other threads run.</summary>
    public bool IsEndless(object? gate, long turn)
    {
        (_repeats, _gate, _turn) = (gate == _gate && turn == _turn ? _repeats + 1 : 0, gate, turn);
        return _repeats > 0 && _repeats % RepeatsMax == 0 && gate is not null;
    }
}
