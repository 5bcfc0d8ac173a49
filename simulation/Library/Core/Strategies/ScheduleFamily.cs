namespace SimGraph.Simulation.Strategies;

/// <summary>
/// The schedules that add one later preemption to a schedule that has run, their parent. Each schedule belongs to exactly one family: that
/// of the schedule without its last preemption.
/// </summary>
/// <param name="preemptions">Those of the parent.</param>
/// <param name="widths">The number of ready continuations at each decision of the parent.</param>
internal sealed class ScheduleFamily(Preemption[] preemptions, int[] widths)
{
    private const int ObjectBytes = 100;

    private int FirstDecision => preemptions is [.., var last] ? last.Decision + 1 : 0;

    /// <summary>The number of its schedules.</summary>
    public long Count => widths.Skip(FirstDecision).Sum(static width => width - 1L);

    /// <summary>An estimate of its memory.</summary>
    public long Bytes => ObjectBytes + (sizeof(int) * ((2L * preemptions.Length) + widths.Length));

    public IEnumerable<Preemption[]> Schedules()
    {
        for (int decision = FirstDecision; decision < widths.Length; decision++)
        {
            for (int offset = 1; offset < widths[decision]; offset++)
            {
                yield return [.. preemptions, new Preemption(decision, offset)];
            }
        }
    }

    /// <summary>Whether a run of one of its schedules met the alternatives of the parent, up to its own last preemption.</summary>
    public bool Matches(Preemption[] schedule, IReadOnlyList<int> met)
    {
        int shared = schedule[^1].Decision + 1;
        return met.Take(shared).SequenceEqual(widths.Take(shared));
    }
}
