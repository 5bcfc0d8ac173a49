using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Search.Jobs;

namespace SimGraph.Hosting.Suites.Driver.Campaigns.Series;

/// <summary>
/// One first run for several tests, which then start their servers and migrate their database once. It reports nothing: a test that does
/// not pass in it runs alone.
/// </summary>
internal sealed class SharedSeries(SoloSeries[] tests) : RunSeries(runsMax: 1)
{
    public IReadOnlyList<SoloSeries> Tests => tests;

    protected override double Weight => 1;

    protected override TestRun RunAt(long number) =>
        tests[0].QuietRun with { Tests = [.. tests.Select(static test => test.Test)], IsShared = true };

    protected override void Count(TestRun run, TestRunResult result)
    {
        foreach ((int place, SoloSeries test) in tests.Index().Where(one => result.PassedOnSharedServers.Contains(one.Item.Test.Name)))
        {
            var own = new TestRunResult
            {
                Verdict = TestVerdict.Passed,
                Usage = result.Usage | TestUsage.Threads,
                CallsDatabase = result.CallsDatabase,
                Substitution = result.Substitution,
                Report = result.Report is ObserveReport all
                    ? all with { Requests = [.. all.Requests.Where(one => one.Test == test.Test.Name)] } : null,
            };
            test.PassAfter([.. run.Tests.Take(place)], own);
        }
    }
}
