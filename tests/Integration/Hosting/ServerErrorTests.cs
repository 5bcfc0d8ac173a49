using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Trials;
using SimGraph.Simulation.Faults;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>What follows an error of a server, in tests/Programs/DatabaseTests.</summary>
public sealed class ServerErrorTests(PatchingFixture fixture)
{
    private static string Tests => BuiltPrograms.Of("tests/Programs/DatabaseTests", "SimGraph.DatabaseTests");

    [Fact]
    public async Task A_test_that_always_gets_status_500_shows_the_exception_of_its_server()
    {
        using var tool = new HostedTool(fixture);

        string report = await tool.RunAsync(7, "test", Tests, "--filter", "BrokenServers", "--seeds", "1", "--jobs", "1");

        const string Exception = @".*\n.*\n +The server has thrown System.InvalidOperationException: No list.*\n +at \S+ReadPrice.*:line";
        Assert.All(["Developer_page", "Exception_handler", "Own_middleware"], test => Assert.Matches(test + Exception, report));
        Assert.Matches(@"Unknown_route\n.*\n(?!.*thrown)", report);
        Assert.DoesNotContain("hunter2", report, StringComparison.Ordinal);
    }

    [Fact, Nightly("hosting")]
    public void MariaDB_refuses_the_rest_of_an_XA_transaction_after_a_deadlock()
    {
        InstalledPrograms.Require("mariadbd", "/usr/sbin");
        InstalledPrograms.RequireTracing();
        using TestAssembly assembly = Open("mariadb.yaml");

        Assert.Contains("ROLLBACK ONLY", AnswerAfterConflict(assembly, "Xa_write", "INSERT"), StringComparison.Ordinal);
        Assert.Contains("ROLLBACK ONLY", AnswerAfterConflict(assembly, "Xa_commit", "XA END"), StringComparison.Ordinal);
    }

    [Fact, Nightly("hosting")]
    public void PostgreSQL_repeats_a_serialization_failure_after_a_savepoint()
    {
        InstalledPrograms.RequireServer("postgres");
        using TestAssembly assembly = Open("compose.yaml");

        Assert.StartsWith("ERROR 40001", AnswerAfterConflict(assembly, "Savepoint", "UPDATE"), StringComparison.Ordinal);
    }

    /// <summary>Checks that a conflict at the update commits nothing, and returns the answer to a later statement.</summary>
    private static string? AnswerAfterConflict(TestAssembly assembly, string test, string later)
    {
        TestMethod method = new("SimGraph.DatabaseTests.DoomedTransactions", test);
        List<TrialResult> trials = [];
        RequestOutcome? outcome;

        // A trial that leaves a prepared transaction ends its run.
        while ((outcome = trials.Select(static trial => trial.First).FirstOrDefault(static one => one.Calls.Any(IsVictim))) is null)
        {
            var job = new ScreenJob(new()) { Skipped = [.. trials.Select(static one => one.Trial)] };
            var run = new TestRun([method], TestRun.QuietSeed) { Job = job };
            TestRunResult result = assembly.Run(run, TestContext.Current.CancellationToken);
            var report = result.Report as ScreenReport;
            Assert.True(report is { Trials: not [] }, result.Message);
            trials.AddRange(report.Trials);
        }

        Assert.Equal((500, 0), (outcome.Status, outcome.Rows.Count));
        return outcome.Calls.First(call => call.Fault is null && call.Name.StartsWith(later, StringComparison.Ordinal)).Answer;
    }

    private static bool IsVictim(ObservedCall call) =>
        call.Fault == MachineFaultKind.TransientError && call.Name.Contains("UPDATE", StringComparison.Ordinal);

    private TestAssembly Open(string compose) => new(
        Tests, fixture.Runtime, TestContext.Current.CancellationToken, settings: null,
        RepositoryFiles.Find("tests", "Programs", "DatabaseTests", compose));
}
