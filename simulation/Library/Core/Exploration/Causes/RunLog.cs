using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Exploration.Causes;

/// <summary>Records the choices and the events of a run, and how they are interleaved.</summary>
internal sealed class RunLog(IChoiceSource inner) : IChoiceSource
{
    private readonly List<(MadeChoice Choice, int EventsBefore)> _choices = [];
    private readonly List<TraceRecord> _events = [];
    private readonly List<RandomFault> _faults = [];
    private bool _hasFailed;

    public long Choices => _choices.Count;

    public IReadOnlyList<TraceRecord> Events => _events;

    /// <summary>The random faults before the violation.</summary>
    public IReadOnlyList<RandomFault> RandomFaults => _faults;

    public bool Picks => inner.Picks;

    public uint Next(ChoiceSite site, int machine, ulong ordinal, uint bound)
    {
        uint value = inner.Next(site, machine, ordinal, bound);
        _choices.Add((new MadeChoice(site.Name, machine, ordinal, bound, value), _events.Count));
        return value;
    }

    public void Add(TraceRecord happened)
    {
        _hasFailed |= happened.Kind == TraceKind.Violation;
        if (!_hasFailed && _choices is [.., var last] && last.EventsBefore == _events.Count
            && RandomFault.Of(last.Choice, happened) is { } fault)
        {
            _faults.Add(fault);
        }

        _events.Add(happened);
    }

    /// <param name="number">The zero-based number of a choice.</param>
    public SealingChoice Describe(long number)
    {
        (MadeChoice choice, int before) = _choices[(int)number];
        return new SealingChoice(number + 1, choice, before > 0 ? _events[before - 1] : null);
    }
}
