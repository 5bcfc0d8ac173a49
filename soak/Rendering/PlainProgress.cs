using SimGraph.Simulation.Exploration;

namespace SimGraph.Soak.Rendering;

/// <summary>Progress as lines, for logs.</summary>
internal static class PlainProgress
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    public static void Watch(BackgroundCampaign campaign, CampaignHeading heading, bool isVerbose, TextWriter output)
    {
        output.WriteLine(heading.Title);
        var schedule = new ProgressSchedule(isVerbose);
        while (!campaign.Wait(Interval))
        {
            CampaignProgress progress = campaign.Progress;
            if (!schedule.TryTake(progress.Elapsed))
            {
                continue;
            }

            double seconds = Math.Max(0.001, progress.Elapsed.TotalSeconds);
            string commits = !heading.CountsCommits ? string.Empty
                : $"{Quantity.Count(progress.Counters.GetValueOrDefault(Counters.Commits))} commits, ";
            output.WriteLine(
                $"{heading.Limit(progress)}: {Quantity.Count(progress.Runs, "run")}, {Quantity.About(progress.Steps / seconds)} steps/s, "
                + $"{Quantity.Time(progress.VirtualTime)} virtual, {commits}"
                + $"{Quantity.Count(progress.Faults, "fault")}, {Quantity.Count(progress.Violations, "violation")}");
            output.Flush();
        }
    }
}
