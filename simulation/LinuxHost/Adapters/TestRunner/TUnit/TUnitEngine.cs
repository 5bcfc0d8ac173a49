using Microsoft.Testing.Platform.Builder;
using SimGraph.Hosting.Suites.Model;
using TUnit.Core;
using TUnit.Engine.Extensions;

namespace SimGraph.TestRunner.TUnit;

/// <summary>Runs TUnit on Microsoft.Testing.Platform, without the extensions that the test project registers.</summary>
internal sealed class TUnitEngine(Session session) : ITestEngine
{
    private const string OrderKey = "simgraph";
    private const int DefaultOrder = int.MaxValue / 2;

    // The platform's exit codes for success, for failed tests, and for a run in which no test was executed.
    private static readonly int[] NormalExitCodes = [0, 2, 8];

    private static readonly string[] Switches =
    [
        "TESTINGPLATFORM_TELEMETRY_OPTOUT", "TESTINGPLATFORM_NOBANNER", "TUNIT_DISABLE_LOGO", "TUNIT_DISABLE_JIT_WARMUP",
        "TUNIT_DISABLE_HTML_REPORTER", "TUNIT_DISABLE_JSON_REPORT", "TUNIT_DISABLE_GITHUB_REPORTER", "TUNIT_DISABLE_JUNIT_REPORTER",

        // TUnit enlarges a starved pool only while the processors are idle, so a test cannot rely on that.
        "TUNIT_DISABLE_THREADPOOL_TUNING",
    ];

    public IEnumerable<TestMethod> List()
    {
        List<TestContext> rows = [];
        TUnitHooks.AfterDiscovery(rows.AddRange);
        Blocking.Wait(RunAsync([], ["--list-tests"]));

        // A run selects its tests by their IDs, which TUnit would take as a request for an explicit one.
        rows.RemoveAll(static row => row.Metadata.TestDetails.GetAllAttributes().Any(static attribute => attribute is ExplicitAttribute));
        return rows.GroupBy(MethodOf).Select(static method => method.Key with
        {
            Key = string.Join('\n', method.Select(static row => row.Metadata.TestDetails.TestId)),
            ParallelGroup = ConstraintOf(method.First()) switch
            {
                null => method.Key.Name,
                { NotInParallelConstraintKeys: [var key, ..] } => key,
                _ => null,
            },
            IsOrdered = IsOrdered(method.First()),
            Traits = TestTraits.Join(method.Select(TraitsOf)),
        });
    }

    public void Run(IReadOnlyList<TestMethod> tests, bool isParallel)
    {
        List<string> ids = [.. tests.SelectMany(static test => test.Key.Split('\n'))];
        TUnitHooks.AroundTests(row => session.Began(MethodOf(row)), row => session.Ended(MethodOf(row)));
        string[] limit = [];
        if (!isParallel && tests.Count > 1)
        {
            limit = ["--maximum-parallel-tests", "1"];
            TUnitHooks.AfterDiscovery(rows => Arrange(rows, ids));
        }

        Blocking.Wait(RunAsync(tests, [.. limit, "--filter-uid", .. ids]));
    }

    // Tests with their own constraints or dependencies keep the order that TUnit derives from those.
    private static void Arrange(IEnumerable<TestContext> rows, List<string> ids)
    {
        foreach (TestContext row in rows.Where(static row => row.Parallelism.Constraints.Count == 0 && !IsOrdered(row)))
        {
            row.Parallelism.AddConstraint(new NotInParallelConstraint([OrderKey]) { Order = ids.IndexOf(row.Metadata.TestDetails.TestId) });
        }
    }

    private static TestMethod MethodOf(TestContext row)
    {
        Type type = row.Metadata.TestDetails.ClassType;
        return new TestMethod((type.IsGenericType ? type.GetGenericTypeDefinition() : type).FullName!, row.Metadata.TestDetails.MethodName);
    }

    private static string TraitsOf(TestContext row) => TestTraits.OfRow(
    [
        ("DisplayName", row.Metadata.DisplayName),
        .. row.Metadata.TestDetails.Categories.Select(static category => ("Category", category)),
        .. row.Metadata.TestDetails.CustomProperties.SelectMany(static trait => trait.Value, static (trait, value) => (trait.Key, value)),
    ]);

    private static NotInParallelConstraint? ConstraintOf(TestContext row) =>
        row.Parallelism.Constraints.OfType<NotInParallelConstraint>().LastOrDefault();

    private static bool IsOrdered(TestContext row) => row.Metadata.TestDetails.GetAllAttributes()
        .Any(static attribute => attribute is DependsOnAttribute or NotInParallelAttribute { Order: not DefaultOrder });

    private async Task RunAsync(IReadOnlyList<TestMethod> tests, string[] arguments)
    {
        Array.ForEach(Switches, static name => Environment.SetEnvironmentVariable(name, "true"));
        string results = Path.Join(Path.GetTempPath(), "TestResults");
        ITestApplicationBuilder builder = await TestApplication.CreateBuilderAsync(
            ["--no-ansi", "--no-progress", "--results-directory", results, .. arguments]);
        builder.AddTUnit();
        builder.TestHost.AddDataConsumer(_ => new TUnitResults(session, tests));
        using ITestApplication application = await builder.BuildAsync();
        int code = await application.RunAsync();
        if (!NormalExitCodes.Contains(code))
        {
            session.Failed(null, null, $"TUnit ended with exit code {code}.", null);
        }
    }
}
