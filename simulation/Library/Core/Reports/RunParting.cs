using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Reports;

/// <summary>Finds the point at which two runs part.</summary>
internal static class RunParting
{
    /// <summary>
    /// Returns the numbers of the first events that differ. Only what enters the hash is compared. A run that ends before the runs
    /// differ is represented by its last event.
    /// </summary>
    public static (long InFirst, long InSecond) Of(IReadOnlyList<TraceRecord> first, IReadOnlyList<TraceRecord> second)
    {
        int one = NextHashed(first, 0);
        int other = NextHashed(second, 0);
        while (one < first.Count && other < second.Count && HashedPart(first[one]) == HashedPart(second[other]))
        {
            one = NextHashed(first, one + 1);
            other = NextHashed(second, other + 1);
        }

        return (Math.Min(one + 1, first.Count), Math.Min(other + 1, second.Count));
    }

    private static int NextHashed(IReadOnlyList<TraceRecord> events, int position)
    {
        while (position < events.Count && events[position].Kind is TraceKind.Note or TraceKind.Span or TraceKind.Role or TraceKind.Encrypt)
        {
            position++;
        }

        return position;
    }

    private static (TraceKind, string, TimeSpan, long, long) HashedPart(TraceRecord happened) =>
        (happened.Kind, happened.Machine, happened.At, happened.First, happened.Second);
}
