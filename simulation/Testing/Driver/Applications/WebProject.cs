using SimGraph;
using SimGraph.Hosting.Driver.Builds;
using SimGraph.Hosting.Driver.Systems.Aspire;
using SimGraph.Hosting.Driver.Systems.Compose;
using SimGraph.Hosting.Testing.Driver.Builds;
using SimGraph.Hosting.Testing.Driver.Campaigns;
using SimGraph.Hosting.Testing.Model;

namespace SimGraph.Hosting.Testing.Driver.Applications;

// A repository may describe its servers in a Compose file, in an AppHost, or only by its connection strings, and any of these may be
// outdated. So they are tried in this order until a writing route is reached, and the one that reaches the most routes is used.
/// <summary>Opens a web project as a suite of tests: the user's <c>.http</c> files, and generated ones.</summary>
/// <param name="built">The project.</param>
/// <param name="open">Opens its assembly with some Compose files.</param>
/// <param name="progress">Receives messages.</param>
internal sealed class WebProject(BuiltTests built, Func<string[], ApplicationServices, TestAssembly> open, Action<string> progress)
{
    // A request that ends the process also ends the search, which then begins again without that route.
    private const int SearchesMax = 6;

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
        return Open(suite, assembly => Started(assembly, first, cancellation)).Assembly;
    }

    /// <summary>Opens it after a search. The caller adds the generated files that it wants to the plan.</summary>
    /// <exception cref="UsageException">The application does not start.</exception>
    public (TestAssembly Assembly, HttpReport Search) Generate(CancellationToken cancellation) =>
        Open(Suite(), assembly => Search(assembly, cancellation));

    /// <summary>Returns the advice about settings; null if the application has missed none.</summary>
    public static string? DescribeMissing(IReadOnlyList<string> settings) => settings is not [var latest, ..] ? null
        : $"It has read settings that have no value: {string.Join(", ", settings.Take(5))}. "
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

            (TestAssembly Assembly, HttpReport) best = started.MaxBy(static one => one.Report.Generated?.Reached.Count ?? 0);
            opened.Remove(best.Assembly);
            return best;
        }
        finally
        {
            opened.ForEach(static assembly => assembly.Dispose());
        }
    }

    private HttpReport Search(TestAssembly assembly, CancellationToken cancellation)
    {
        progress($"Generating requests for {Name}{(assembly.Plan.System.Files is [] ? ", with the settings of its project" : null)}");
        List<string> problems = [];
        while (true)
        {
            assembly.With(assembly.Plan.Http! with { Limit = TimeLeft?.Invoke() });
            HttpReport report = Started(assembly, HttpSuite.Search, cancellation);
            problems.AddRange(report.Problems);
            if (report.Generated!.Current is not { } fatal || problems.Count == SearchesMax || TimeLeft?.Invoke().IsUsedUp == true)
            {
                return report with { Problems = problems };
            }

            assembly.With(assembly.Plan.Http! with { Omitted = [.. assembly.Plan.Http.Omitted, fatal] });
        }
    }

    private HttpReport Started(TestAssembly assembly, TestMethod test, CancellationToken cancellation)
    {
        HttpSuite suite = assembly.Plan.Http!;
        TestAssembly Without(string[] keys) => assembly.With(suite with { WithheldSettings = [.. suite.WithheldSettings, .. keys] });
        (string[] withheld, TestRunResult result) =
            SuppliedSettings.Choose(keys => Without(keys).Run(new TestRun([test], TestRun.QuietSeed), cancellation));
        Without(withheld);
        string[] lines = result.Message.Replace("The test needs", "It needs", StringComparison.Ordinal).Split('\n');
        if (result.Http is { HasStarted: true } report && (test != HttpSuite.Search || report.Generated is not null))
        {
            string cause =
                report.Generated?.Current is { } fatal ? $"{fatal} has ended the run" : "The search has ended early";
            return report with { Problems = result.HasPassed ? [] : [$"{cause}: {lines[0]}"] };
        }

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
