using SimGraph.Hosting;
using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Faults;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Rules.Exceptions;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>How the supervisor of a system starts, restarts, heals and stops its services.</summary>
public sealed class HostedPhaseTests(PatchingFixture fixture)
{
    private static readonly HealthCheck Http = new("http://localhost:8080/health");

    [Fact]
    public void Services_start_by_their_dependencies_and_stop_in_reverse()
    {
        HostedService[] services =
        [
            Service("client", "resolve", "my_api", "API.example.", "my_api-2", "migration", "check") with { Replicas = 2 },
            Service("check", "end", "1", "0") with { DependsOn = [new("client", ServiceCondition.Completed)] },
            Service("my_api", "serve", "0") with
            {
                Replicas = 2,
                Aliases = ["api.example"],
                DependsOn = [new("migration", ServiceCondition.Completed)],
            },
            Service("migration", "end", "8", "0") with
            {
                DependsOn = [new("db", ServiceCondition.Healthy)],
                Restart = RestartPolicy.Always,
            },
            Service("db", "serve", "1.5") with { Health = Http },
        ];
        (RunResult result, List<string> lines) = Run(new HostedSystem(services, "client") { Check = "check" });
        Assert.Null(result.Violation);
        Assert.Equal(
            [
                "phase: start", "db: starts", "db: 503", "db: 200", "migration: starts", "my_api: starts", "phase: workload",
                "client: starts", "phase: healing", "phase: check", "check: starts", "phase: stop", "my_api: stops", "db: stops",
            ],
            lines.Where(static line => !line.Contains(" is ", StringComparison.Ordinal))
                .Select(static line => line.Replace("-1:", ":", StringComparison.Ordinal).Replace("-2:", ":", StringComparison.Ordinal))
                .Distinct());
        Assert.Single(lines, "migration: starts");
        Assert.Equal(
            [
                "starts", "my_api is 10.0.0.2+10.0.0.3 or 10.0.0.3+10.0.0.2", "API.example. is 10.0.0.2+10.0.0.3 or 10.0.0.3+10.0.0.2",
                "my_api-2 is 10.0.0.3", "migration is HostNotFound", "check is HostNotFound",
            ],
            lines.Where(static line => line.StartsWith("client-2: ", StringComparison.Ordinal)).Select(static line => line[10..]));
    }

    [Fact]
    public void A_service_that_gives_up_during_an_outage_restarts_and_the_healing_ends_the_outage()
    {
        HostedService[] services =
        [
            Service("db", "serve", "0") with { IsUnreliable = true },
            Caller("thrower", "throw") with { Restart = RestartPolicy.Always },
            Caller("quitter", "return") with { Restart = RestartPolicy.OnFailure },
            Caller("declared", "return") with { ToleratedExitCodes = [7] },
            Service("client", "serve", "0"),
        ];
        (RunResult result, List<string> lines) =
            Run(new HostedSystem(services, "client") { FaultTime = TimeSpan.FromSeconds(5) }, CrashOf("db"));
        Assert.Null(result.Violation);
        Assert.Equal(
            ["phase: healing", "db: starts", "client: stops", "phase: stop", "db: stops"],
            lines.SkipWhile(static line => line != "phase: healing").Where(static line => line[..3] is "pha" or "db:" or "cli"));
        var tolerated = HostedChecks.ToleratedIn(result.Counters).OrderBy(static exit => exit.Key, StringComparer.Ordinal).ToList();
        Assert.Collection(
            tolerated,
            static exit => Assert.Equal("exit of declared with code 7, as declared", exit.Key),
            static exit => Assert.Equal("exit of quitter with code 7, caused by crash of db", exit.Key),
            static exit => Assert.Matches("^exit of thrower by .*SocketException in .*, caused by crash of db$", exit.Key));

        // The delays double from 0.1 s, so six starts fit into the outage.
        Assert.All(tolerated, static exit => Assert.Equal(6, exit.Value));
    }

    [Fact]
    public void Volumes_start_with_their_source_outlast_an_upgrade_and_never_change_it()
    {
        using var source = new TemporaryFolder();
        string file = Path.Join(Directory.CreateDirectory(Path.Join(source.Path, "inner")).FullName, "a.txt");
        File.WriteAllText(file, "real");
        File.CreateSymbolicLink(Path.Join(source.Path, "link"), "inner/a.txt");
        HostedService db = Service("db", "volumes") with
        {
            Volumes =
            [
                new("/simgraph/fixed/scratch"), new("/simgraph/data", source.Path), new("/app/settings/one.txt", file),
                new("/simgraph/fixed", source.Path) { IsReadOnly = true },
            ],
        };
        TimeSpan second = TimeSpan.FromSeconds(1);
        var script = new HostedScript(
            new HostedStep(StepAction.Start, "db") { Delay = second },
            new HostedStep(StepAction.Upgrade, "db") { Delay = second, Program = db.Program },
            new HostedStep(StepAction.Fault, "db") { Delay = second, Fault = MachineFaultKind.Wipe, Duration = second });
        (RunResult result, List<string> lines) =
            Run(new HostedSystem([db, Service("client", "end", "9", "0")], "client") { Scripts = [script] });
        Assert.Null(result.Violation);
        Assert.Equal(
            ["db: real+ + real real real", "db: real++ ++ real real real", "db: real+++ + real real real", "db: real+ + real real real"],
            lines.Where(static line => line.StartsWith("db: real", StringComparison.Ordinal)));
        Assert.Equal(4, lines.Count(static line => line == "db: refused refused refused refused refused refused refused done"));
        Assert.Contains("db: db unset", lines);
        Assert.Equal(["real", "real"], [File.ReadAllText(file), File.ReadAllText(Path.Join(source.Path, "link"))]);
    }

    [Theory]
    [InlineData("never healthy", "hosted.unhealthy", "start", "answers with the status 503")]
    [InlineData("no fault", "unhandled.IOException", "workload", "thrown on purpose")]
    [InlineData("unrelated fault", "hosted.exit-code", "workload", "the program of db ended with exit code 3")]
    [InlineData("endless exits", "hosted.exit-code", "check", "the program of db ended with exit code 3")]
    [InlineData("slow check", "hosted.check-timeout", "check", "the check check has not ended within 300 virtual seconds")]
    [InlineData("hang", "hosted.hang", "workload", "has made no progress for 30 virtual minutes")]
    [InlineData("forbidden", "hosted.forbidden-output", "stop", "db reports a defect: stops")]
    public void A_violation_names_its_phase(string defect, string name, string phase, string text)
    {
        HostedService db = defect switch
        {
            "never healthy" => Service("db", "serve", "1000") with { Health = Http },
            "no fault" => Service("db", "end", "7", "throw") with { Restart = RestartPolicy.Always },
            "unrelated fault" => Service("db", "end", "7", "3") with { Restart = RestartPolicy.Always },
            "endless exits" => Service("db", "end", "7", "3") with { ToleratedExitCodes = [3] },
            "hang" => Service("db", "end", "600", "0") with { Restart = RestartPolicy.Always },
            _ => Service("db", "serve", "0"),
        };
        HostedService[] services =
        [
            db,
            .. defect == "unrelated fault" ? [Service("other", "hang") with { IsUnreliable = true }] : Array.Empty<HostedService>(),
            defect == "hang" ? Service("client", "hang") with { Replicas = 2 } : Service("client", "end", "10", "0"),
            Service("check", "end", defect == "slow check" ? "301" : "100", "0"),
        ];
        var system = new HostedSystem(services, "client") { Check = "check", ForbiddenOutput = ["stops"] };
        Violation? violation = Run(system, defect == "unrelated fault" ? [CrashOf("other")] : []).Result.Violation;
        Assert.Equal(name, violation?.Name);
        Assert.Contains(text, violation!.Message, StringComparison.Ordinal);
        Assert.Contains($"The run was in its {phase} phase", violation.Message, StringComparison.Ordinal);
    }

    private static HostedFault CrashOf(string machine) => new(MachineFaultKind.Crash, machine, TimeSpan.FromHours(1));

    private static HostedService Service(string name, params string[] arguments) =>
        new(name, new HostedProgram(BuiltPrograms.Hosted, ["supervised", .. arguments]));

    private static HostedService Caller(string name, string failure) =>
        Service(name, "call", "db", failure) with { DependsOn = [new("db", ServiceCondition.Healthy)] };

    private (RunResult Result, List<string> Lines) Run(HostedSystem system, params HostedFault[] faults)
    {
        var lines = new List<string>();
        HostedPlan plan = SystemPlan.Of(system, new HostedPlan { RunTimeout = RealTime.NoTimeout, Faults = faults });
        HostedScenario scenario = fixture.WarmScenarioOf(
            plan, line => lines.Add(line.TrimStart().Split(' ', 4) is [_, var machine, _, var text] ? $"{machine}: {text}" : line));
        return (scenario.Run(new() { Seed = 1, TraceListener = KeepPhase }, plan).Result, lines);

        void KeepPhase(TraceRecord record)
        {
            if (record.Text?.StartsWith("phase: ", StringComparison.Ordinal) == true)
            {
                lines.Add(record.Text);
            }
        }
    }
}
