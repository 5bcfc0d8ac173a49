using SimGraph.Hosting.Driver.Suites;
using SimGraph.Hosting.Model.Calls;
using SimGraph.Hosting.Model.Requests;
using SimGraph.Hosting.Model.Servers;
using SimGraph.Hosting.Model.Suites;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>Injects faults into the calls of CallTests in tests/Programs/DatabaseTests.</summary>
public sealed class CallFaultTests(PatchingFixture fixture)
{
    [Fact]
    public void Each_fault_leaves_what_the_real_failure_would()
    {
        InstalledPrograms.RequireThat(InstalledServer.Find("postgres", Environment.GetEnvironmentVariable) is not null, "postgres");
        CancellationToken cancellation = TestContext.Current.CancellationToken;
        using var assembly = new TestAssembly(
            BuiltPrograms.Of("tests/Programs/DatabaseTests", "SimGraph.DatabaseTests"), fixture.Runtime, cancellation, settings: null,
            RepositoryFiles.Find("tests", "Programs", "DatabaseTests", "compose.yaml"))
        {
            Filters = ["CallTests"],
        };
        IReadOnlyList<TestMethod> tests = assembly.Run(new TestRun([], TestRun.QuietSeed), cancellation).Found;

        RequestReport web = Run("Web", new() { Target = 0 });
        RequestReport direct = Run("Direct", new() { Target = 0, IsDirect = true });
        RequestReport locked = Run("Direct", new() { Target = 0, IsDirect = true, Trial = direct.Remaining[^1] });

        Assert.Equal(
            [
                "RequestLost at CallTests.cs:47 (): 500, 0 rows, 0 calls",
                "RequestLost at CallTests.cs:48 (): 500, 0 rows, 0 calls",
                "RequestLost at CallTests.cs:49 (): 500, 1 rows, 0 calls",
                "AnswerLost at CallTests.cs:47 (INSERT 1): 500, 0 rows, 0 calls",
                "AnswerLost at CallTests.cs:48 (COMMIT): 500, 1 rows, 0 calls",
                "AnswerLost at CallTests.cs:49 (200): 500, 1 rows, 1 calls",
                "TransientError at CallTests.cs:47 (ERROR 40001): 500, 0 rows, 0 calls",
                "TransientError at CallTests.cs:48 (ERROR 40001): 500, 0 rows, 0 calls",
                "TransientError at CallTests.cs:49 (503): 500, 1 rows, 0 calls",
                "TransientError at Seats.cs:11 (error 5): 500, 1 rows, 0 calls",
            ],
            from trial in web.Trials.Concat(locked.Trials)
            from call in trial.First.Calls
            where call.Fault is not (null or CallFault.Hold)
            select $"{call.Fault} at {call.Source} ({call.Answer?.Split(':')[0]}): {trial.First.Status}, {trial.First.Rows.Count} rows, "
                + $"{trial.First.Effects.Count} calls");
        Assert.All(web.Trials, static trial => Assert.True(trial is { HasStruck: true, Second: null or { Status: 200 } }));

        RequestReport Run(string method, RequestPlan plan) => assembly
            .Run(new TestRun([tests.Single(test => test.Method == method)], TestRun.QuietSeed) { Requests = plan }, cancellation).Requests!;
    }
}
