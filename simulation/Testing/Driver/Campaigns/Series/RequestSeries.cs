using SimGraph.Hosting.Testing.Driver.Faults;
using SimGraph.Hosting.Testing.Model;

namespace SimGraph.Hosting.Testing.Driver.Campaigns.Series;

/// <summary>Passes the runs of a <see cref="RequestSearch"/> to the campaign, and their results back.</summary>
internal sealed class RequestSeries(IEnumerator<TrialRun> runs) : RunSeries(runsMax: runs.MoveNext() ? 1 : 0)
{
    protected override double Weight => 1;

    protected override TestRun RunAt(long number) => runs.Current.Run;

    protected override void Count(TestRun run, TestRunResult result)
    {
        runs.Current.Result = result with { ReadFields = [], WrittenFields = [] };
        if (runs.MoveNext())
        {
            RunsMax++;
        }
    }
}
