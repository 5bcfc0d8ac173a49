namespace SimGraph.Simulation.Interception.Threads;

/// <summary>Counts how often one step has taken the same lock, with at most a few other locks between two entries.</summary>
internal sealed class LockEntries
{
    private const int RepeatsMax = 20_000;
    private const int OthersMax = 16;

    private object? _gate;
    private long _turn;
    private int _repeats;
    private int _others;

    /// <summary>Counts an entry, and returns whether the step should now let other threads run.</summary>
    public bool IsEndless(object gate, long turn)
    {
        if (turn != _turn || (gate != _gate && ++_others > OthersMax))
        {
            (_gate, _turn, _repeats) = (gate, turn, 0);
        }

        if (gate != _gate)
        {
            return false;
        }

        _others = 0;
        return ++_repeats % RepeatsMax == 0;
    }
}
