using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Patching;
using SimGraph.Simulation.Exploration;
using Xunit;

namespace SimGraph.Tests.EndToEnd;

/// <summary>One hosted run of each kind, on tests/Programs/Kiosk. They need no ptrace, no server and no download.</summary>
[LinuxOnly("hosting is built on its runtime, paths and programs")]
public sealed class KioskTests(ToolFolder tool) : IClassFixture<ToolFolder>
{
    private static readonly string Kiosk = RepositoryFiles.Find(
        "tests", "Programs", "Kiosk", "bin", new DirectoryInfo(AppContext.BaseDirectory).Parent!.Name, "net11.0", "Kiosk.dll");

    [Fact]
    public async Task Faults_reveal_a_lost_update_behind_a_passing_test()
    {
        string report = await tool.RunAsync(exitCode: 2, "test", Kiosk, "--faults", "--filter", "SaleTests", "--jobs", "1");

        Assert.Contains("error: POST /sales has a lost update", report);
        Assert.Contains("stock 1 items 100 → 99; in sequence 98", report);
        Assert.Contains("1 error, 0 warnings", report);
    }

    [Fact, Slow]
    public async Task Other_schedules_reveal_a_flaky_test_and_work_that_outlives_its_stop()
    {
        // The search ends with its last schedule. The default limit of a minute could end it earlier on a busy machine.
        string report = await tool.RunAsync(
            exitCode: 2, "test", Kiosk, "--filter", "ThreadTests", "--preemptions", "1", "--time", "1h", "--jobs", "1");

        Assert.Contains("error: Kiosk.ThreadTests.Two_visitors_are_counted fails", report);
        Assert.Contains("Printer.PrintAsync still runs after Printer.Stop has returned", report);
    }

    // The command "host" would first precompile the runtime, which takes a minute.
    [Fact, Slow]
    public void Two_unmodified_programs_talk_in_virtual_time()
    {
        CancellationToken cancellation = TestContext.Current.CancellationToken;
        string program = HostedCommandText.Quote(Kiosk);
        var plan = new HostedPlan { Machines = [$"kiosk={program} serve", $"customer={program}"], RunTimeout = RealTime.NoTimeout };
        List<string> lines = [];
        var scenario = new HostedScenario(plan)
        {
            Runtime = PrivateRuntime.Ensure(static _ => { }, cancellation, tool.Cache, precompile: false),
            Print = lines.Add,
        };

        ScenarioOutcome outcome = scenario.Run(new ScenarioRequest { Seed = 1, Profile = Profiles.Performance, Abort = cancellation });

        Assert.Null(outcome.Result.Violation);
        Assert.EndsWith("customer | bought a newspaper after 24 hours", Assert.Single(lines));
    }
}
