using SimGraph.Hosting.Driver.Systems.Sweeps;
using SimGraph.Hosting.Faults;
using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Driver.Campaigns.Selection;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Trials;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>Injects faults into the calls of CallTests and ClientCallTests in tests/Programs/DatabaseTests.</summary>
[Collection(typeof(WarmAssemblies.OfDatabases))]
public sealed class CallFaultTests(WarmAssemblies assemblies)
{
    private readonly TestAssembly _assembly = Open(assemblies);

    private IReadOnlyList<TestMethod> Tests => field ??= TestFilter.Apply(["CallTests"], Execute(new TestRun([], TestRun.QuietSeed)).Found);

    [Fact]
    public void Each_fault_leaves_what_the_real_failure_would()
    {
        ScreenReport web = Screen("Web");
        var direct = new RequestPlan { IsDirect = true };
        var locked = (ConfirmReport)Run("Direct", new ConfirmJob(direct, Screen("Direct", direct).NeedOwnRuns[^1]));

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
            from trial in web.Trials.Append(locked.Result!)
            from call in trial.First.Calls
            where call.Fault is not (null or MachineFaultKind.Hold)
            select $"{call.Fault} at {call.Source?.Place} ({call.Answer?.Split(':')[0]}): {trial.First.Status}, "
                + $"{trial.First.Rows.Count} rows, {trial.First.Effects.Count} calls");
        Assert.All(web.Trials, static trial => Assert.True(trial is { IsInjected: true, Second: null or { Status: 200 } }));
    }

    [Fact, Nightly("hosting")]
    public void Functions_COPY_multiplexing_and_TLS_get_the_faults_that_are_possible()
    {
        ScreenReport multiplexed = Screen("Multiplexing"), encrypted = Screen("Tls");

        Assert.Equal("RequestLost 0, RequestLost 1, AnswerLost 1, AnswerLost 1, TransientError 0", RowsAfterFailures(Screen("Functions")));
        Assert.Equal("RequestLost 0, RequestLost 0, AnswerLost 0, AnswerLost 1", RowsAfterFailures(Screen("Copy")));
        Assert.EndsWith("TransientError 0, TransientError 1", RowsAfterFailures(Screen("LongStatements")), StringComparison.Ordinal);
        Assert.Equal("RequestLost 0, AnswerLost 1", RowsAfterFailures(encrypted));
        Assert.Contains("TLS", Assert.Single(encrypted.Gaps).Reason, StringComparison.Ordinal);
        Assert.Empty(multiplexed.Gaps);
        Assert.Equal("RequestLost 0, AnswerLost 1, TransientError 0", RowsAfterFailures(multiplexed));
        Assert.Equal(
            [(CallOwners.Request, "SqlRoute.cs"), (CallOwners.Other, "SqlRoute.cs")],
            multiplexed.Trials.First(static one => one.Trial.Kind is OverlapTrial).First.Calls
                .Select(static call => (call.Owner, call.Source?.File)));

        static string RowsAfterFailures(ScreenReport report) => string.Join(", ", report.Trials
            .Where(static one => one.Trial.Kind is CallFailureTrial)
            .Select(static one => one.First.Status == 500
                ? $"{one.Trial.Kind.Fault} {one.First.Rows.Count}"
                : $"status {one.First.Status}"));
    }

    [Fact]
    public void Calls_that_cannot_get_a_fault_are_gaps()
    {
        string reasons = string.Join('\n', Screen("Gaps").Gaps.Select(static gap => gap.Reason));

        Assert.DoesNotContain("share one connection", reasons, StringComparison.Ordinal);
        Assert.Contains("not decoded", reasons, StringComparison.Ordinal);
    }

    [Fact]
    public void A_sweep_of_a_system_aims_each_fault_at_a_call_and_explains_its_exception()
    {
        TestRun quiet = RunOf("WithoutRetry");
        RunResult survey = Execute(quiet with { ListsCalls = true }).World!;
        HostedFault[] faults = [.. CallSweep.FaultsOf(new ServiceCalls().ToList(survey.Calls, _assembly.Plan, []), allowed: null)];

        TestRunResult[] results = [.. faults.Select(fault => Execute(quiet with { Faults = [fault] }))];

        Assert.Equal(Execute(quiet).World!.Hash, survey.Hash);
        Assert.Equal("AnswerLost RequestLost TransientError", string.Join(' ', faults.Select(static fault => fault.Kind)));
        Assert.All(results, static result => Assert.Equal(TestVerdict.Excused, result.Verdict));
        Assert.Contains("40P01", results[^1].Message, StringComparison.Ordinal);
    }

    private static TestAssembly Open(WarmAssemblies assemblies)
    {
        InstalledPrograms.RequireServer("postgres");
        return assemblies.OpenDatabaseTests("compose.yaml");
    }

    private TestRun RunOf(string method) => new([Tests.Single(test => test.Method == method)], TestRun.QuietSeed);

    private ScreenReport Screen(string method, RequestPlan? plan = null) => (ScreenReport)Run(method, new ScreenJob(plan ?? new()));

    private JobReport Run(string method, SearchJob job) => Execute(RunOf(method) with { Job = job }).Report!;

    private TestRunResult Execute(TestRun run) => _assembly.Run(run, TestContext.Current.CancellationToken);
}
