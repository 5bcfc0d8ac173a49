using SimGraph.Hosting;
using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>Names, connections and network faults as a real server and its client see them.</summary>
public sealed class NativeSocketTests(PatchingFixture fixture)
{
    private const string Redis = "/usr/bin/redis-server";

    // Redis probes after 6 idle seconds, 3 times in 6 more. So the connection ends between 6 and 12 s after the holder loses power.
    private const string Client = """
        sleep 1
        redis-cli -h db incr count 2>/dev/null || echo lost; redis-cli -h db get count
        head -c 1000000 /dev/zero | redis-cli -h db -x set large; redis-cli -h db get large | wc -c
        redis-cli -h unknown ping 2>&1; redis-cli -h db -p 1 ping 2>&1; hostname -I
        sleep 1.5; redis-cli -h db ping 2>&1
        sleep 4; redis-cli -h db client list | grep -c blpop
        sleep 7; redis-cli -h db client list | grep -c blpop
        (yes; echo "signal $(($? - 128))" >&2) | head -n 1 >/dev/null
        perl -e 'select undef, undef, undef, 0 while time < $^T + 3 && ++$n < 10000; print $n < 10000 ? "time passes" : "spins", "\n"'
        """;

    [Fact]
    public void Native_programs_resolve_names_and_suffer_the_faults_of_the_network()
    {
        InstalledPrograms.RequireThat(File.Exists(Redis), Redis);
        InstalledPrograms.RequireTracing();
        TimeSpan second = TimeSpan.FromSeconds(1);
        HostedService[] services =
        [
            new("db", new HostedProgram(Redis, ["--protected-mode", "no", "--tcp-keepalive", "6", "--hz", "1", "--logfile", "/dev/null"])),
            Shell("holder", "sleep 0.1; exec redis-cli -h db blpop never 0"),
            Shell("m", Client),
        ];
        var script = new HostedScript(
            Fault(MachineFaultKind.LoseInFlight) with { After = new HostedEvent("request", "m") },
            Fault(MachineFaultKind.PowerLoss, "holder"),
            Fault(MachineFaultKind.DnsFailure, "m") with { Delay = second, Duration = second });
        var lines = new List<string>();
        HostedPlan plan = SystemPlan.Of(
            new HostedSystem(services, "m") { Scripts = [script] }, new HostedPlan { RunTimeout = RealTime.NoTimeout });
        var scenario = new HostedScenario(plan) { Runtime = fixture.Runtime, Print = line => lines.Add(line.Split('|', 2)[1].Trim()) };
        RunResult result = scenario.Run(new ScenarioRequest { Seed = 1, Choices = new SeededChoices(1) }, plan).Result;
        Assert.Null(result.Violation);
        Assert.Equal(
            [
                "lost", "1", "OK", "1000001", "Could not connect to Redis at unknown:6379: Name or service not known",
                "Could not connect to Redis at db:1: Connection refused", "10.0.0.3",
                "Could not connect to Redis at db:6379: Temporary failure in name resolution", "1", "0", "signal 13", "time passes",
            ],
            lines);
    }

    private static HostedService Shell(string name, string script) => new(name, new HostedProgram("/bin/sh", ["-c", script]));

    private static HostedStep Fault(MachineFaultKind kind, params string[] targets) => new(StepAction.Fault, targets) { Fault = kind };
}
