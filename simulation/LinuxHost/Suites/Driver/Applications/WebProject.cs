using SimGraph;
using SimGraph.Hosting.Driver.Builds;
using SimGraph.Hosting.Driver.Systems.Aspire;
using SimGraph.Hosting.Driver.Systems.Compose;
using SimGraph.Hosting.Suites.Driver.Builds;
using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Driver.Campaigns.Series;
using SimGraph.Hosting.Suites.Model;

namespace SimGraph.Hosting.Suites.Driver.Applications;

// A repository may describe its servers in a Compose file, in an AppHost, or only by its connection strings, and any of these may be
// outdated. So they are tried in this order until a writing route is reached, and the one that reaches the most routes is used.
/// <summary>Opens a web project as a suite of tests: the user's <c>.http</c> files, and generated ones.</summary>
/// <param name="built">The project.</param>
/// <param name="open">Opens its assembly with some Compose files.</param>
/// <param name="progress">Receives messages.</param>
internal sealed class WebProject(BuiltTests built, Func<string[], ApplicationServices, TestAssembly> open, Action<string> progress)
{
    private readonly ProjectFiles _files = new(Path.GetDirectoryName(built.Source)!, built.Assembly);

    /// <summary>The Compose files that the user has named.</summary>
    public string[] Compose { get; init; } = [];

    /// <summary>See <see cref="HttpSuite.Environment"/>.</summary>
    public string? Environment { get; init; }

    /// <summary>Tells how much time is left for all searches; null without a limit.</summary>
    public Func<SearchLimit>? TimeLeft { get; init; }

    private string Name => Path.GetFileNameWithoutExtension(built.Source);

    /// <summary>Opens it with only the user's files.</summary>
    /// <exception cref="UsageException">There are none, or the application does not start.</exception>
    public TestAssembly OpenKept(CancellationToken cancellation)
    {
        HttpSuite suite = Suite();
        TestMethod first = suite.Tests().FirstOrDefault()
            ?? throw new UsageException($"{Name} has neither tests nor .http files. A search with --faults generates them");
        var run = new TestRun([first], TestRun.QuietSeed);
        return Open(suite, assembly => Started(assembly, run, cancellation).Http!).Assembly;
    }

    /// <summary>Opens it, and searches until the first pause. The caller adds the generated files to the plan.</summary>
    /// <exception cref="UsageException">The application does not start.</exception>
    public (TestAssembly Assembly, GenerationProgress Search) Generate(GenerationJob job, CancellationToken cancellation)
    {
        Dictionary<TestAssembly, GenerationProgress> searches = [];
        TestAssembly best = Open(Suite(), one => (searches[one] = Search(one, job, cancellation)).Report).Assembly;
        return (best, searches[best]);
    }

    /// <summary>Returns the advice about settings; null if the application has missed none.</summary>
    /// <remarks>It has the names of their variables, because a report would hide the end of <c>Credentials:Key</c> as a secret.</remarks>
    public static string? DescribeMissing(IReadOnlyList<string> settings) => settings is not [var latest, ..] ? null
        : $"It has read settings that have no value: {string.Join(", ", settings.Take(5)).Replace(":", "__", StringComparison.Ordinal)}. "
            + "Put what it needs into appsettings.Development.json, "
            + $"or into an environment variable such as {latest.Replace(":", "__", StringComparison.Ordinal)}.";

    private HttpSuite Suite() => new()
    {
        Kept = [.. RequestFolder.KeptIn(built.KeptFolder!).Select(file => Path.GetRelativePath(_files.Folder, file))],
        Environment = Environment,
        UsesAllServices = Compose is not [],
    };

    private static bool Works(HttpReport report) =>
        report.Generated is not { IsCutShort: false } found || found.Reached.Count == found.Routes.Count
            || found.Reached.Any(static route => route.HttpMethod != "GET");

    /// <summary>Lists the nearest folder with a Compose file, an AppHost that references the project, and then nothing.</summary>
    private IEnumerable<string[]> Systems()
    {
        for (string? above = _files.Folder; above?.Length >= _files.Repository.Length; above = Path.GetDirectoryName(above))
        {
            if (ComposeFiles.ExistIn(above))
            {
                progress($"Taking the servers and settings of {Name} from the Compose file in {above}");
                yield return [above];
                break;
            }
        }

        IEnumerable<string> appHosts = ProjectFiles.Below(_files.Repository).Where(ProjectBuild.IsProject).Where(AppHost.IsAppHost);
        if (appHosts.FirstOrDefault(one =>
            File.ReadAllText(one).Contains(Path.GetFileName(built.Source), StringComparison.Ordinal)) is { } host)
        {
            progress($"Taking the servers and settings of {Name} from {host}");
            yield return [host];
        }

        yield return [];
    }

    private (TestAssembly Assembly, HttpReport Report) Open(HttpSuite suite, Func<TestAssembly, HttpReport> run)
    {
        List<TestAssembly> opened = [];
        List<(TestAssembly Assembly, HttpReport Report)> started = [];
        try
        {
            foreach (string[] files in Compose is [] ? Systems() : [Compose])
            {
                bool isFoundAutomatically = files.Length > Compose.Length;
                try
                {
                    TestAssembly assembly = open(files, new ApplicationServices(_files.Folder, suite.UsesAllServices));
                    opened.Add(assembly);
                    started.Add((assembly, run(assembly.With(_files.WithSchema(suite, assembly.Plan.System)))));
                }
                catch (UsageException problem) when (started is not [] || isFoundAutomatically)
                {
                    progress($"That attempt is given up: {problem.Message}");
                }

                if (started is [.., var latest] && Works(latest.Report))
                {
                    break;
                }
            }

            // A search that has paused for a suspected error has not reached all that it can.
            (TestAssembly Assembly, HttpReport) best =
                started.MaxBy(static one => (one.Report.Generated?.IsPaused, one.Report.Generated?.Reached.Count));
            opened.Remove(best.Assembly);
            return best;
        }
        finally
        {
            opened.ForEach(static assembly => assembly.Dispose());
        }
    }

    private GenerationProgress Search(TestAssembly assembly, GenerationJob job, CancellationToken cancellation)
    {
        progress($"Generating requests for {Name}{(assembly.Plan.System.Files is [] ? ", with the settings of its project" : null)}");
        var search = new GenerationProgress(job);
        bool IsOutOfTime() => search.FirstResult is not null && TimeLeft?.Invoke().IsUsedUp == true;
        while (search is { IsFinished: false, Found.IsPaused: false } && !IsOutOfTime())
        {
            search.Add(Started(assembly, search.NextRun(TimeLeft?.Invoke()), cancellation));
        }

        return search;
    }

    private TestRunResult Started(TestAssembly assembly, TestRun run, CancellationToken cancellation)
    {
        HttpSuite suite = assembly.Plan.Http!;
        TestAssembly Without(string[] keys) => assembly.With(suite with { WithheldSettings = [.. suite.WithheldSettings, .. keys] });
        (string[] withheld, TestRunResult result) = SuppliedSettings.Choose(keys => Without(keys).Run(run, cancellation));
        Without(withheld);

        // A process that has died during a trial has no report, and the search is then repeated without trials.
        bool mayHaveDiedInTrial = result.Http is null && run.Generation is { RunsFirstPasses: true };
        if (mayHaveDiedInTrial || (result.Http is { HasStarted: true } report && (!run.IsSearch || report.Generated is not null)))
        {
            return result;
        }

        string[] lines = result.Message.Replace("The test needs", "It needs", StringComparison.Ordinal).Split('\n');
        string?[] message =
        [
            result.Http is { HasStarted: false } ? $"{Name} does not start:" : $"{Name} cannot be tested:",
            .. lines.Take(8),
            result.Http?.Replaced is [_, ..] replaced ? $"Replaced: {string.Join("; ", replaced)}" : null,
            .. suite.ScriptOmissions,
            result.Verdict == TestVerdict.Failed ? DescribeMissing(result.Http?.MissingSettings ?? []) : null,
        ];
        throw new UsageException(string.Join("\n  ", message.OfType<string>()));
    }
}
