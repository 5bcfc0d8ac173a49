// Cheap coverage of a run. A place is a kind of trace event, a probe that was hit, or a log message. Pairs of consecutive places on one
// machine are counted in a fixed-size table. Hashing edges into such a table and bucketing their counts is AFL's idea (Zalewski, technical
// whitepaper). Places replace branches, because a distributed system reaches a new state when events occur in a new order, not when a new
// branch is taken. Two pairs may collide, but with a few thousand pairs in 65,536 slots that is rare, and it only weakens the guidance.

using SimGraph.Simulation.Choices;

namespace SimGraph.Simulation.Trace;

/// <summary>The coverage of one run. Used on the run's thread; it does not affect the outcome.</summary>
public sealed class Coverage
{
    private const int Slots = 1 << 16;
    private const int InitialMachineCapacity = 16;
    private readonly byte[] _counts = new byte[Slots];
    private readonly List<ushort> _pairs = [];
    private ulong[] _last = new ulong[InitialMachineCapacity];

    /// <summary>The pairs that were seen, in the order in which each was first seen.</summary>
    public IReadOnlyList<ushort> Pairs => _pairs;

    /// <summary>One number per pair, combining the pair with its count bucket: 1, 2, 3, up to 7, 15, 31, 127, or more.</summary>
    public IEnumerable<int> Levels => _pairs.Select(pair => (pair << 3) | LevelOf(_counts[pair]));

    /// <summary>A hash of every machine's most recent place.</summary>
    public ulong State { get; private set; }

    /// <summary>Visits a numbered place, such as a kind of event.</summary>
    internal void Visit(int machine, CoveragePlace kind, int number) => Visit(machine, StableHash.Mix(((ulong)kind << 32) | (uint)number));

    /// <summary>Visits a named place, such as a probe.</summary>
    internal void Visit(int machine, string name) => Visit(machine, StableHash.Of(name));

    private static int LevelOf(byte count) => count switch
    {
        <= 3 => count - 1,
        <= 7 => 3,
        <= 15 => 4,
        <= 31 => 5,
        <= 127 => 6,
        _ => 7,
    };

    private void Visit(int machine, ulong place)
    {
        if (machine >= _last.Length)
        {
            Array.Resize(ref _last, machine * 2);
        }

        // The shift keeps a place that follows itself distinct from every other such pair.
        ushort pair = (ushort)(place ^ (_last[machine] >> 1));
        State ^= StableHash.Combine(_last[machine], (ulong)machine) ^ StableHash.Combine(place, (ulong)machine);
        _last[machine] = place;
        ref byte count = ref _counts[pair];
        if (count == 0)
        {
            _pairs.Add(pair);
        }

        if (count < byte.MaxValue)
        {
            count++;
        }
    }
}
