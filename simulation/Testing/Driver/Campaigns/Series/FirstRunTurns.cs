namespace SimGraph.Hosting.Testing.Driver.Campaigns.Series;

/// <summary>
/// Lets the first runs of tests take turns with the trials of the routes that they have shown so far. A suite with a container for each
/// test could otherwise use a whole time limit before the first trial.
/// </summary>
internal sealed class FirstRunTurns
{
    // How much more time the trials have had than the tests, since the first test has passed.
    private TimeSpan _leadOfTrials;
    private bool _hasPassed;

    public RunSeries? Next(FirstRuns tests, RequestSearches searches, IReadOnlyList<SeriesRun> running)
    {
        TimeSpan lead = running.Aggregate(_leadOfTrials, static (sum, run) => sum + LeadOf(run));
        return lead <= TimeSpan.Zero ? NextTrial() ?? NextTests() : NextTests() ?? NextTrial();

        RunSeries? NextTests() => tests.NextShared() ?? (RunSeries?)tests.Next();

        RunSeries? NextTrial()
        {
            searches.AdmitEarly(tests.OrderBefore(running));
            return searches.Next();
        }
    }

    public void Count(SeriesRun ended)
    {
        _leadOfTrials += _hasPassed ? LeadOf(ended) : TimeSpan.Zero;
        _hasPassed |= ended.Series is SoloSeries { Quiet.HasPassed: true };
    }

    private static TimeSpan LeadOf(SeriesRun run) => (run.Elapsed ?? run.Age) * (run.IsTrial ? 1 : -1);
}
