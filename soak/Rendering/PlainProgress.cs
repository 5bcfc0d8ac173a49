using SimGraph.Simulation.Exploration;

namespace SimGraph.Soak.Rendering;

/// <summary>Progress as lines, for logs.</summary>
internal static class PlainProgress
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    public static void Watch(BackgroundCampaign campaign, CampaignHeading heading, bool isVerbose, TextWriter output)
    {
        output.WriteLine(heading.Title);
        output.WriteLine(heading.Subject);
        var schedule = new ProgressSchedule(isVerbose);
        while (!campaign.Wait(Interval))
        {
            CampaignProgress progress = campaign.Progress;
            if (schedule.TryTake(progress.SearchTime))
            {
                output.WriteLine($"{heading.Limit(progress)}: {FiguresOf(progress)}");
                output.Flush();
            }
        }
    }

    internal static string FiguresOf(CampaignProgress progress)
    {
        if (progress.Runs == 0)
        {
            return "the first run has not ended yet";
        }

        double seconds = Math.Max(0.001, progress.Elapsed.TotalSeconds);
        long commits = progress.Counters.GetValueOrDefault(Counters.Commits);
        string?[] figures =
        [
            Quantity.Count(progress.Runs, "run"),
            $"{Quantity.About(progress.Steps / seconds)} steps/s",
            progress.VirtualTime > TimeSpan.Zero ? $"{Quantity.Time(progress.VirtualTime)} virtual" : null,
            commits > 0 ? Quantity.Count(commits, "commit") : null,
            Quantity.Count(progress.Faults, "fault"),
            Quantity.Count(progress.Violations, "violation"),
        ];
        return string.Join(", ", figures.OfType<string>());
    }
}
