using System.Numerics;

namespace SimGraph.Simulation.Interception.Races.Detection;

/// <summary>For each slot, the time of its last access that is known to have happened. Immutable, so most joins copy nothing.</summary>
internal readonly struct VectorClock(int[]? times)
{
    // A multiple of every vector size.
    private const int Block = 16;

    private int[] Times => times ?? [];

    public bool IsEmpty => Times.Length == 0;

    public int this[int slot] => slot < Times.Length ? Times[slot] : 0;

    public VectorClock With(int slot, int time)
    {
        if (this[slot] >= time)
        {
            return this;
        }

        int[] copy = new int[Math.Max(Times.Length, ((slot / Block) + 1) * Block)];
        Times.CopyTo(copy, 0);
        copy[slot] = time;
        return new VectorClock(copy);
    }

    public VectorClock Join(VectorClock other)
    {
        (int[] longer, int[] shorter) = Times.Length >= other.Times.Length ? (Times, other.Times) : (other.Times, Times);
        if (longer == shorter || Covers(longer, shorter))
        {
            return new VectorClock(longer);
        }

        if (longer.Length == shorter.Length && Covers(shorter, longer))
        {
            return new VectorClock(shorter);
        }

        int[] joined = [.. longer];
        for (int i = 0; i < shorter.Length; i += Vector<int>.Count)
        {
            Vector.Max(new Vector<int>(longer, i), new Vector<int>(shorter, i)).CopyTo(joined, i);
        }

        return new VectorClock(joined);
    }

    private static bool Covers(int[] later, int[] earlier)
    {
        for (int i = 0; i < earlier.Length; i += Vector<int>.Count)
        {
            if (Vector.LessThanAny(new Vector<int>(later, i), new Vector<int>(earlier, i)))
            {
                return false;
            }
        }

        return true;
    }
}
