using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Search;
using SimGraph.Rules.Search.Jobs;

namespace SimGraph.Hosting.Suites.Driver.Campaigns.Series;

/// <summary>Passes one run of a <see cref="TrialSearch"/> to the campaign, and its result back.</summary>
internal sealed class RequestSeries(SearchRun asked, Func<string, TestMethod> testNamed, GeneratedTests? generated) : RunSeries(runsMax: 1)
{
    public SearchRun Asked => asked;

    public TestRun Run => new([.. asked.Tests.Select(testNamed)], TestRun.QuietSeed)
    {
        Job = generated?.WithOwnMessages(asked.Job) ?? asked.Job,
    };

    /// <summary>A file that must first supply a partner, or else this series; null while such a file runs.</summary>
    public RunSeries? NextToStart =>
        generated?.AwaitedBy(asked.Job) is [_, ..] awaited ? Array.Find(awaited, static test => !test.HasBegun) : this;

    /// <summary>Null unless the run has shown a defect.</summary>
    public TestRunResult? Failure { get; private set; }

    protected override double Weight => 1;

    protected override TestRun RunAt(long number) => Run;

    protected override void Count(TestRun run, TestRunResult result)
    {
        var ended = new JobResult(result.Report)
        {
            HasPassed = result.HasPassed,
            Message = result.Message,
            Finding = result.Finding,
            Race = result.Verdict == TestVerdict.CollectionRace ? result.Signature : null,
            IsReused = result.IsReused,
            RerunReason = result.RerunReason,
        };
        Failure = ended.Cause is null ? null : result with { ReadFields = [], WrittenFields = [] };
        asked.Complete(ended);
    }
}
