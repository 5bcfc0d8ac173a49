using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Reports.Stories;

/// <summary>Computes the story of a run whose scenario has given its events a <see cref="Headline"/>.</summary>
internal static class HeadlineStory
{
    /// <summary>The last lines lead to the violation, so they are shown whatever their rank is.</summary>
    private const int LastLines = 2;

    /// <summary>So are the last lines of the machine that acts last, because they have its wrong decision.</summary>
    private const int LastLinesOfMachine = 3;

    /// <summary>Returns null if no event has a headline.</summary>
    public static Story? Of(IEnumerable<TraceRecord> events, int linesMax)
    {
        TraceRecord[] latestFirst = [.. events.Where(static happened => happened.Headline is not null).Reverse()];
        if (latestFirst is [])
        {
            return null;
        }

        IEnumerable<TraceRecord> ofLastMachine = latestFirst.Where(one => one.Machine == latestFirst[0].Machine).Take(LastLinesOfMachine);
        IEnumerable<TraceRecord> byRank = latestFirst.OrderByDescending(static one => one.Headline!.Rank);
        TraceRecord[] ranked = [.. latestFirst.Take(LastLines).Concat(ofLastMachine).Concat(byRank).DistinctBy(static one => one.Number)];
        IEnumerable<StoryLine> lines = ranked.Take(linesMax).OrderBy(static one => one.Number)
            .Select(static one => new StoryLine(one.Number, one.At, StoryText.Printable(one.Headline!.Text, StoryLayout.LineLengthMax)));
        int omitted = ranked.Skip(linesMax).Count(IsMajor);
        return new Story([.. lines], (LastMajorEvent(latestFirst) ?? latestFirst[0]).Number)
        {
            Faults = omitted == 0 ? string.Empty : $"The story omits {StoryText.Count(omitted, "earlier major event")}.",
        };
    }

    public static TraceRecord? LastMajorEvent(IEnumerable<TraceRecord> events) =>
        events.Where(static one => one.Headline is { Rank: HeadlineRank.Major, IsRecovery: false }).MaxBy(static one => one.Number);

    private static bool IsMajor(TraceRecord happened) => happened.Headline!.Rank == HeadlineRank.Major;
}
