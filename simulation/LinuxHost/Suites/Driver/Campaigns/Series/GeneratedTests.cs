using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Generation;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Search.Targets;

namespace SimGraph.Hosting.Suites.Driver.Campaigns.Series;

// The search has observed each file, so no trial waits for a first run. But the keys and tokens of its shared host are not valid in any
// other run. So a file runs alone before one of its requests serves as a partner.
/// <summary>Continues the search for requests within a campaign, and keeps the files that it finds as tests.</summary>
internal sealed class GeneratedTests : RunSeries
{
    private readonly GenerationProgress _progress;
    private readonly SuiteOptions _options;
    private readonly List<(SoloSeries Test, GeneratedFile File)> _files = [];

    public GeneratedTests(GenerationProgress progress, SuiteOptions options)
        : base(runsMax: progress.IsFinished ? 0 : 1) => (_progress, _options) = (progress, options);

    /// <summary>Limits the next run of the search; null for no limit.</summary>
    public SearchLimit? TimeLeft { get; set; }

    public bool IsFinished => _progress.IsFinished;

    /// <summary>See <see cref="GenerationProgress.IsInterrupted"/>.</summary>
    public bool IsUrgent => HasMore && _progress.IsInterrupted;

    public IEnumerable<SoloSeries> Tests => _files.Select(static one => one.Test);

    /// <summary>The routes of the files that have not run alone yet. The work that they leave behind is still unchecked.</summary>
    public IEnumerable<RouteCoverage> Omissions =>
        from one in _files
        where IsPending(one.Test) && IsOwn(one.File, one.Test.Test)
        select new RouteCoverage(one.File.Route) { Gaps = [RequestGaps.Unfinished] };

    protected override double Weight => 1;

    /// <summary>Makes tests of the new files, and returns what the search has observed of them.</summary>
    /// <param name="hasSearchEnded">Whether the search has ended. Until then, a file waits for its first pass.</param>
    public ObservedTest[] TakeNew(bool hasSearchEnded)
    {
        List<ObservedTest> added = [];
        foreach (GeneratedFile file in _progress.Tests.ExceptBy(Tests.Select(static one => one.Test.Name), static one => one.TestName))
        {
            var method = new TestMethod(GeneratedFile.TestClass, file.Name);
            ObservedTest? observed = _progress.Found.Observed.FirstOrDefault(one => one.Name == method.Name);

            // Any file that the search has observed may supply a partner. One with status 500 only matters for its own route.
            bool isNeeded = _options.MatchesFilters(method) && (observed is not null || IsOwn(file, method));
            if (!isNeeded || !(hasSearchEnded || observed?.FirstPasses is [_, ..]))
            {
                continue;
            }

            _files.Add((new SoloSeries(method, _options, new TestMemory()), file));
            if (observed is not null)
            {
                TestRunResult search = _progress.FirstResult!;
                var passed = new TestRunResult { Usage = TestUsage.Threads, CallsDatabase = search.CallsDatabase };
                _files[^1].Test.PassAfter([], passed with { Substitution = search.Substitution });
                added.Add(observed);
            }
        }

        return [.. added];
    }

    /// <summary>Returns a file of this shard that has not run alone yet; null if there is none.</summary>
    public SoloSeries? NextAlone(Func<GeneratedFile, bool> matches) =>
        _files.Find(one => !one.Test.HasBegun && matches(one.File) && IsOwn(one.File, one.Test.Test)).Test;

    /// <summary>Returns the files that must run alone before a job can.</summary>
    public SoloSeries[] AwaitedBy(RequestJob job) => [.. job.Plan.Partners.Select(SenderOf).OfType<SoloSeries>().Where(IsPending)];

    /// <summary>Gives the partners of a job the content that they have had when their files ran alone.</summary>
    public RequestJob WithOwnMessages(RequestJob job)
    {
        return job with { Plan = job.Plan with { Partners = [.. job.Plan.Partners.Select(AsSentAlone)] } };

        RequestMessage AsSentAlone(RequestMessage partner) => SenderOf(partner) is { } sender
            ? RecordedPartners.AsSentIn(sender.Quiet?.Report as ObserveReport, partner.WithoutContent())
            : partner;
    }

    protected override TestRun RunAt(long number) => _progress.NextRun(TimeLeft);

    protected override void Count(TestRun run, TestRunResult result)
    {
        _progress.Add(result);
        RunsMax += _progress.IsFinished ? 0 : 1;
    }

    private static bool IsPending(SoloSeries test) => test.Runs == 0;

    // Shards divide the tests and the routes independently. A file belongs to the shard of its test.
    private bool IsOwn(GeneratedFile file, TestMethod test) => _options.IsSelected(file.Route) && _options.Selects(test);

    private SoloSeries? SenderOf(RequestMessage partner) => Tests.FirstOrDefault(one => one.Test.Name == partner.Origin?.Tests[^1]);
}
