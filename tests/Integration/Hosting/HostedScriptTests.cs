using SimGraph.Hosting;
using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Faults;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using Xunit;
using static SimGraph.Simulation.Faults.MachineFaultKind;

namespace SimGraph.Tests.Hosting;

/// <summary>The effects of scripted and drawn faults on a system, as a client sees them that polls once per second.</summary>
public sealed class HostedScriptTests(PatchingFixture fixture)
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    [Fact]
    public void Steps_wait_for_events_and_faults_last_until_they_are_healed()
    {
        HostedSystem system = Polled(
            8,
            new HostedScript(
                Fault(LoseInFlight) with { After = new HostedEvent("request", "m") { To = "db-1", Number = 2 } },
                Fault(Partition, "db-2") with { After = new HostedEvent("answer", "db-2") { Number = 1 }, Delay = Second * 1.5 },
                new HostedStep(StepAction.Heal) { Delay = Second * 2.5 },
                Fault(Crash) with { After = new HostedEvent("flush", "db-1") },
                Fault(Crash, "db") with { After = new HostedEvent("never", "db") }));

        // The end of this fault must not heal the scripted partition of the same link.
        var drawn = new HostedFault(Partition, "db-2", Second / 10) { Other = "m", From = Second * 4.5 };
        (RunResult result, List<string> lines) = Run(system, drawn);
        Assert.Null(result.Violation);
        const string Skipped = "step 5 of the script: crash of db after 'never' number 1 of db";
        Assert.Equal(["db-1 1r1111rr", "db-2 111ttt11", $"not executed: {Skipped}"], lines);
        Assert.Equal([Skipped], result.Probes.Where(static probe => probe.Value.Hits == 0).Select(static probe => probe.Key));
        Assert.Equal(1, result.Faults["network.lost-in-flight"]);
        Assert.Matches("^step 5 of the script never ran: [^.]+[.] Give[^.]+[.]inconclusive$", Premises.ShortcomingOf(result.Counters));
        Assert.InRange(result.Counters["requests to db: answered"], 10, 16);
    }

    [Theory]
    [InlineData("polled 1", "poll 1 localhost", "no request of the workload m reached a service")]
    [InlineData("udp-print", "udp-send db", null)]
    [InlineData("poll 20 localhost", "poll 1 db", "the server db never became healthy")]
    public void A_workload_must_reach_a_server(string server, string client, string? shortcoming)
    {
        var plan = new HostedPlan
        {
            Machines = [$"db={BuiltPrograms.QuotedHosted} {server}", $"m={BuiltPrograms.QuotedHosted} {client}"],
            RunTimeout = RealTime.NoTimeout,
        };
        RunResult result = fixture.WarmScenarioOf(plan).Run(new ScenarioRequest { Seed = 1 }, plan).Result;
        Assert.Null(result.Violation);
        Assert.Matches(shortcoming ?? "^$", Premises.ShortcomingOf(result.Counters) ?? string.Empty);
    }

    [Fact]
    public void An_upgrade_mixes_versions_and_the_jobs_of_a_script_outlast_the_workload()
    {
        var refused = new HostedStep(StepAction.Run, "job") { ExitCode = 6 };
        HostedSystem system = Polled(
            5,
            new HostedScript(refused, refused with { ExitCode = null }) { Phase = ScriptPhase.Setup },
            new HostedScript(
                Fault(Crash, "db") with { Delay = Second * 10 },
                refused with { ExitCode = 0, Repeats = true }));
        (RunResult result, List<string> lines) = Run(system, new HostedFault(Upgrade, "db", 2 * Second) { From = Second * 1.5 });
        Assert.Equal(["db-1 12222", "db-2 11122", "not executed: step 1 of script 2: crash of db"], lines);
        Assert.Equal(2, result.Faults["upgrade"]);
        Assert.DoesNotContain("crash", result.Faults);
        Assert.Equal(2 + 4, result.Counters["jobs.failed"]);
        Assert.StartsWith("the program of job ended with exit code 6", result.Violation!.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void The_remedy_of_a_script_follows_only_a_job_that_has_failed()
    {
        var failing = new HostedStep(StepAction.Run, "job") { ExitCode = null, EndsScriptOnSuccess = true };
        HostedStep succeeding = failing with { Program = new(BuiltPrograms.Hosted, "exit", "0") };
        (RunResult result, List<string> lines) = Run(Polled(1, new HostedScript(failing, succeeding, Fault(Crash, "db"), failing)));
        Assert.Null(result.Violation);
        Assert.DoesNotContain(lines, static line => line.StartsWith("not executed", StringComparison.Ordinal));
        Assert.Equal((1, 1), (result.Counters["jobs.failed"], result.Counters["jobs.succeeded"]));
    }

    [Fact]
    public void A_power_loss_during_the_stop_of_an_upgrade_delays_the_new_version()
    {
        HostedSystem system = Polled(
            5,
            new HostedScript(Fault(Pause, "db-1") with { Delay = Second * 1.2 }),
            new HostedScript(new HostedStep(StepAction.Upgrade, "db-1") { Delay = Second * 1.3 }),
            new HostedScript(Fault(PowerLoss, "db-1") with { Delay = Second * 1.4, Duration = Second / 10 }));
        (RunResult result, List<string> lines) = Run(system);
        Assert.Null(result.Violation);
        Assert.Equal(["db-1 12222", "db-2 11111"], lines);
    }

    [Fact]
    public void A_fault_strikes_at_the_line_of_its_probe()
    {
        string program = BuiltPrograms.Of("tests/Programs/CheckedPrograms", "SimGraph.CheckedPrograms");
        HostedSystem system = new(
            [
                new("checked", new(program, "once")) { StartsOnDemand = true },
                new("m", new(BuiltPrograms.Hosted, "exit", "0")),
            ],
            "m")
        {
            Scripts =
            [
                new(Fault(Crash) with { After = new HostedEvent("charged", "checked") }) { Phase = ScriptPhase.Setup },
                new(new HostedStep(StepAction.Start, "checked")) { Phase = ScriptPhase.Setup },
            ],
        };
        (RunResult result, List<string> lines) = Run(system);
        Assert.Null(result.Violation);
        Assert.Empty(lines);
        Assert.Equal(1, result.Probes["charged"].Hits);
        Assert.DoesNotContain("with-arguments", result.Probes);
    }

    private static HostedStep Fault(MachineFaultKind kind, params string[] targets) => new(StepAction.Fault, targets) { Fault = kind };

    private static HostedSystem Polled(int rounds, params HostedScript[] scripts) => new(
        [
            new("db", new(BuiltPrograms.Hosted, "polled", "1")) { Replicas = 2, Upgrade = new(BuiltPrograms.Hosted, "polled", "2") },
            new("job", new(BuiltPrograms.Hosted, "exit", "6")) { StartsOnDemand = true, ToleratedExitCodes = [6] },
            new("m", new(BuiltPrograms.Hosted, "poll", $"{rounds}", "db-1", "db-2")),
        ],
        "m")
    { Scripts = scripts };

    private (RunResult Result, List<string> Lines) Run(HostedSystem system, params HostedFault[] drawn)
    {
        var lines = new List<string>();
        HostedPlan plan = SystemPlan.Of(system, new HostedPlan { RunTimeout = RealTime.NoTimeout }) with { Faults = drawn };
        HostedScenario scenario = fixture.WarmScenarioOf(plan, line => lines.Add(line.Split("| ", 2)[^1]));
        return (scenario.Run(new ScenarioRequest { Seed = 1 }, plan).Result, lines);
    }
}
