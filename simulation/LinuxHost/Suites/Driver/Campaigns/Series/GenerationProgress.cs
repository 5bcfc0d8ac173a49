using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Generation;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Search.Targets;

namespace SimGraph.Hosting.Suites.Driver.Campaigns.Series;

// The search for requests takes several runs if it pauses for a suspected error, if a trial damages its host, or if a request ends its
// process. Each run begins anew. Its result replaces the earlier ones, but their files and first passes are kept.
/// <summary>Joins the results of the runs of a search for requests, and says what the next one does. Not thread-safe.</summary>
/// <param name="job">The job of the first run.</param>
internal sealed class GenerationProgress(GenerationJob job)
{
    // After this many problems, the search gives up. After this many damaged hosts, each request gets its first pass alone.
    private const int ProblemsMax = 6, DamagedHostsMax = 4;

    private int _damagedHosts;

    /// <summary>Is raised after each run with a result.</summary>
    public event Action? Changed;

    public bool IsFinished { get; private set; }

    /// <summary>Whether a problem has ended the latest run, and no pause for its suspects. The next run then comes before them.</summary>
    public bool IsInterrupted { get; private set; }

    /// <summary>What the runs so far have found. Until the search has finished, it counts as cut short.</summary>
    public HttpReport Report { get; private set; } = new() { Generated = new() };

    /// <summary>The first run that has had a result. It shows which servers the application uses.</summary>
    public TestRunResult? FirstResult { get; private set; }

    public GeneratedRequests Found => Report.Generated!;

    /// <summary>The generated files that run as tests.</summary>
    public GeneratedFile[] Tests => [.. Found.Files.Where(file => file.IsTest && !job.Covered.Contains(file.Route))];

    /// <summary>Returns the next run, which may take three quarters of the time that is left. The rest is for its suspects.</summary>
    public TestRun NextRun(SearchLimit? left) => new([HttpSuite.Search], TestRun.QuietSeed)
    {
        Generation = job with { Limit = left is null ? null : new SearchLimit(left.Time * 3 / 4, left.CpuTime * 3 / 4) },
    };

    public void Add(TestRunResult result)
    {
        if (result.Http is not { Generated: { } latest } report)
        {
            // A trial may have killed the process, so the search is tried once more without trials.
            IsFinished = !job.RunsFirstPasses;
            job = job with { RunsFirstPasses = false };
            Report = Report with { Problems = IsFinished ? [.. Report.Problems, ProblemOf(result)] : Report.Problems };
            return;
        }

        // A failure after trials may be their late effect. It counts only if the next run, which skips those trials, has it too.
        bool mayBeDamaged = latest.IsHostDamaged || (!result.HasPassed && latest.Screened.Count > job.Screened.Count);
        bool hasFailed = !result.HasPassed && !mayBeDamaged;
        string[] problems = hasFailed ? [.. Report.Problems, ProblemOf(result)] : [.. Report.Problems];
        bool omitsRoute = hasFailed && latest.Current is not null && problems.Length < ProblemsMax;
        _damagedHosts += mayBeDamaged ? 1 : 0;
        IsFinished = !latest.IsPaused && !mayBeDamaged && !omitsRoute;
        IsInterrupted = !IsFinished && latest.Pauses == job.Pauses;
        job = job with
        {
            Omitted = omitsRoute ? [.. job.Omitted, latest.Current!] : job.Omitted,
            Screened = latest.Screened,
            RunsFirstPasses = job.RunsFirstPasses && _damagedHosts < DamagedHostsMax,
            Pauses = latest.Pauses,
        };
        FirstResult ??= result;
        Report = report with
        {
            Generated = Join(Found, WithDeclaredRoutes(latest, result)) with { IsCutShort = latest.IsCutShort || !IsFinished },
            Replaced = [.. Report.Replaced.Union(report.Replaced)],
            Problems = problems,
        };
        Changed?.Invoke();
    }

    private static string ProblemOf(TestRunResult result)
    {
        string cause = result.Http?.Generated?.Current is { } fatal ? $"{fatal} has ended the run" : "The search has ended early";
        return $"{cause}: {result.Message.Replace("The test needs", "It needs", StringComparison.Ordinal).Split('\n')[0]}";
    }

    private static GeneratedRequests WithDeclaredRoutes(GeneratedRequests found, TestRunResult result)
    {
        var declared = result.Report as ObserveReport ?? new();
        return found with
        {
            Observed = [.. found.Observed.Select(test => test with { Report = declared with { Requests = test.Report.Requests } })],
        };
    }

    // A file that has reached its route stays as it is, because runs may have used it already. So does one that has got status 500.
    private static GeneratedRequests Join(GeneratedRequests earlier, GeneratedRequests latest)
    {
        Dictionary<string, GeneratedFile> kept =
            earlier.Files.Where(static file => file.Refusal is null).ToDictionary(static file => file.TestName);
        IEnumerable<ObservedTest> observedAnew = latest.Observed.Where(test => !kept.ContainsKey(test.Name));
        IEnumerable<ObservedTest> observedBefore = earlier.Observed.Where(test => kept.ContainsKey(test.Name)).Select(WithLatestPasses)
            .Concat(earlier.Observed.ExceptBy(latest.Files.Select(NameOf).Concat(kept.Keys), static test => test.Name));
        return latest with
        {
            Reached = [.. latest.Reached.Union(earlier.Reached)],
            Files = [.. latest.Files.Select(file => kept.GetValueOrDefault(file.TestName, file)).UnionBy(earlier.Files, NameOf)],
            Observed = [.. observedBefore, .. observedAnew],
        };

        static string NameOf(GeneratedFile file) => file.TestName;

        ObservedTest WithLatestPasses(ObservedTest test)
        {
            bool isSameFile = latest.Files.Any(file => file.TestName == test.Name && file.Text == kept[test.Name].Text);
            return test.FirstPasses is [] && isSameFile ? latest.Observed.First(one => one.Name == test.Name) : test;
        }
    }
}
