using SimGraph.Simulation.Choices;

namespace SimGraph.Simulation.Trace;

/// <summary>
/// The latest place of each machine: a kind of trace event, a probe that was hit, or a log message. Used on the run's thread; it does not
/// affect the outcome.
/// </summary>
internal sealed class Coverage
{
    private const int InitialMachineCapacity = 16;
    private ulong[] _last = new ulong[InitialMachineCapacity];

    /// <summary>A hash of every machine's most recent place.</summary>
    public ulong State { get; private set; }

    /// <summary>Visits a numbered place, such as a kind of event.</summary>
    internal void Visit(int machine, CoveragePlace kind, int number) => Visit(machine, StableHash.Mix(((ulong)kind << 32) | (uint)number));

    /// <summary>Visits a named place, such as a probe.</summary>
    internal void Visit(int machine, string name) => Visit(machine, StableHash.Of(name));

    private void Visit(int machine, ulong place)
    {
        if (machine >= _last.Length)
        {
            Array.Resize(ref _last, machine * 2);
        }

        State ^= StableHash.Combine(_last[machine], (ulong)machine) ^ StableHash.Combine(place, (ulong)machine);
        _last[machine] = place;
    }
}
