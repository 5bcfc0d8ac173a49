using SimGraph.Hosting.Suites.Model;

namespace SimGraph.Hosting.Suites.Driver.Campaigns.Series;

/// <summary>Looks for tests after which a test passes that fails alone.</summary>
/// <param name="test">The test.</param>
/// <param name="candidates">The series of tests to run before it.</param>
internal sealed class PrerequisiteSeries(TestMethod test, IReadOnlyList<TestMethod[]> candidates) : RunSeries(candidates.Count)
{
    public TestMethod Test => test;

    /// <summary>Null unless the test has passed.</summary>
    public IReadOnlyList<TestMethod>? Prerequisites { get; private set; }

    protected override bool IsDecided => Prerequisites is not null;

    protected override double Weight => 32;

    protected override TestRun RunAt(long number) => new([.. candidates[(int)number], test], TestRun.QuietSeed);

    protected override void Count(TestRun run, TestRunResult result)
    {
        if (result.Verdict is TestVerdict.Passed or TestVerdict.Leak or TestVerdict.UnobservedException)
        {
            Prerequisites = [.. run.Tests.SkipLast(1)];
        }
    }
}
