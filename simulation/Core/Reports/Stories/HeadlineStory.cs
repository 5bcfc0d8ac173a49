using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Reports.Stories;

/// <summary>Computes the story of a run whose scenario has given its events a <see cref="Headline"/>.</summary>
internal static class HeadlineStory
{
    /// <summary>The last lines lead to the violation, so they are shown whatever their rank is.</summary>
    private const int LastLines = 2;

    /// <summary>Returns null if no event has a headline.</summary>
    public static Story? Of(IEnumerable<TraceRecord> events, int linesMax)
    {
        TraceRecord[] latestFirst = [.. events.Where(static happened => happened.Headline is not null).Reverse()];
        if (latestFirst is [])
        {
            return null;
        }

        TraceRecord[] ranked =
            [.. latestFirst.Take(LastLines), .. latestFirst.Skip(LastLines).OrderByDescending(static one => one.Headline!.Rank)];
        IEnumerable<StoryLine> lines = ranked.Take(linesMax).OrderBy(static one => one.Number)
            .Select(static one => new StoryLine(one.Number, one.At, StoryText.Printable(one.Headline!.Text, StoryLayout.LineLengthMax)));
        int omitted = ranked.Skip(linesMax).Count(IsMajor);
        return new Story([.. lines], (Array.Find(latestFirst, IsMajor) ?? latestFirst[0]).Number)
        {
            Faults = omitted == 0 ? string.Empty : $"The story omits {StoryText.Count(omitted, "major event")} before its first line.",
        };
    }

    private static bool IsMajor(TraceRecord happened) => happened.Headline!.Rank == HeadlineRank.Major;
}
