using SimGraph;
using SimGraph.Hosting.Driver.Builds;
using SimGraph.Hosting.Driver.Systems.Compose;
using SimGraph.Hosting.Driver.Tests.Suites;
using SimGraph.Hosting.Model.Suites;

namespace SimGraph.Hosting.Driver.Tests.Applications;

// A repository may describe its servers in a Compose file, in an AppHost, or only by its connection strings, and any of these may be
// outdated. So they are tried in this order, until the application starts and a request changes something.
/// <summary>Opens a web project as a suite of tests: the user's <c>.http</c> files, and generated ones.</summary>
/// <param name="built">The project.</param>
/// <param name="open">Opens its assembly with some Compose files.</param>
/// <param name="progress">Receives messages.</param>
internal sealed class WebProject(BuiltTests built, Func<string[], ApplicationServices, TestAssembly> open, Action<string> progress)
{
    // A request that ends the process also ends the search, which then begins again without that route.
    private const int SearchesMax = 6;

    private readonly ProjectFiles _files = new(built);

    /// <summary>The Compose files that the user has named.</summary>
    public string[] Compose { get; init; } = [];

    /// <summary>See <see cref="HttpSuite.Environment"/>.</summary>
    public string? Environment { get; init; }

    private string Name => Path.GetFileNameWithoutExtension(built.Source);

    /// <summary>Opens it with only the user's files.</summary>
    /// <exception cref="UsageException">There are none, or the application does not start.</exception>
    public TestAssembly OpenKept(CancellationToken cancellation)
    {
        HttpSuite suite = Suite();
        TestMethod first = suite.Tests().FirstOrDefault()
            ?? throw new UsageException($"{Name} has neither tests nor .http files. With --faults, its requests are generated");
        return Open(suite, assembly => Started(assembly, first, cancellation), static _ => true).Assembly;
    }

    /// <summary>Opens it after a search. The caller adds the generated files that it wants to the plan.</summary>
    /// <exception cref="UsageException">The application does not start.</exception>
    public (TestAssembly Assembly, HttpReport Search) Generate(CancellationToken cancellation) => Open(
        Suite(),
        assembly => Search(assembly, cancellation),
        static search => search.Generated!.Reached.Any(static route => route.HttpMethod != "GET"));

    /// <summary>Returns the advice about settings; null if the application has missed none.</summary>
    public static string? DescribeMissing(IReadOnlyList<string> settings) => settings is not [var latest, ..] ? null
        : $"It has read settings that have no value: {string.Join(", ", settings.Take(5))}. "
            + "Put what it needs into appsettings.Development.json, "
            + $"or into an environment variable such as {latest.Replace(":", "__", StringComparison.Ordinal)}.";

    private HttpSuite Suite() => new()
    {
        Kept = [.. RequestFolder.KeptIn(built.RequestFolder!).Select(file => Path.GetRelativePath(_files.Folder, file))],
        Environment = Environment,
        CreatesOwnSchema = _files.CreatesOwnSchema(),
        UsesAllServices = Compose is not [],
    };

    private (TestAssembly Assembly, HttpReport Report) Open(HttpSuite suite, Func<TestAssembly, HttpReport> run,
        Predicate<HttpReport> works)
    {
        foreach (string system in Compose is [] ? _files.Systems() : [])
        {
            string source = Directory.Exists(system) ? $"the Compose file in {system}" : system;
            progress($"Taking the servers and settings of {Name} from {source}");
            try
            {
                return OpenWith([system], works);
            }
            catch (UsageException problem)
            {
                progress($"Continuing without that: {string.Join('\n', problem.Message.Split('\n').Take(2))}");
            }
        }

        return OpenWith(Compose, static _ => true);

        (TestAssembly, HttpReport) OpenWith(string[] files, Predicate<HttpReport> accepts)
        {
            TestAssembly assembly = open(files, new ApplicationServices(_files.Folder, suite.UsesAllServices));
            try
            {
                assembly.With(suite with { SqlScripts = _files.SqlScripts(assembly.Plan.System) });
                return run(assembly) is var report && accepts(report)
                    ? (assembly, report)
                    : throw new UsageException("no request has changed anything");
            }
            catch
            {
                assembly.Dispose();
                throw;
            }
        }
    }

    private HttpReport Search(TestAssembly assembly, CancellationToken cancellation)
    {
        progress($"Generating requests for {Name}");
        List<string> problems = [];
        while (true)
        {
            HttpReport report = Started(assembly, HttpSuite.Search, cancellation);
            problems.AddRange(report.Problems);
            if (report.Generated!.Current is not { } fatal || problems.Count == SearchesMax)
            {
                return report with { Problems = problems };
            }

            assembly.With(assembly.Plan.Http! with { Omitted = [.. assembly.Plan.Http.Omitted, fatal] });
        }
    }

    private HttpReport Started(TestAssembly assembly, TestMethod test, CancellationToken cancellation)
    {
        TestRunResult result = assembly.Run(new TestRun([test], TestRun.QuietSeed), cancellation);
        string[] lines = result.Message.Replace("The test needs", "It needs", StringComparison.Ordinal).Split('\n');
        if (result.Http is { HasStarted: true } report && (test != HttpSuite.Search || report.Generated is not null))
        {
            string cause =
                report.Generated?.Current is { } route ? $"A request to {route} has ended the run" : "The search has ended early";
            return report with { Problems = result.HasPassed ? [] : [$"{cause}: {lines[0]}"] };
        }

        string?[] message =
        [
            result.Http is { HasStarted: false } ? $"{Name} does not start:" : $"{Name} cannot be tested:",
            .. lines.Take(8),
            result.Verdict == TestVerdict.Failed ? DescribeMissing(result.Http?.MissingSettings ?? []) : null,
        ];
        throw new UsageException(string.Join("\n  ", message.OfType<string>()));
    }
}
