using SimGraph.Hosting;
using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>Socket behavior that <see cref="OracleTests"/> cannot compare, because it needs several machines.</summary>
public sealed class HostedDeliveryTests(PatchingFixture fixture)
{
    private static readonly string Programs = BuiltPrograms.QuotedHosted;

    private readonly List<string> _lines = [];

    [Fact]
    public void Bytes_sent_just_before_the_end_of_a_process_arrive()
    {
        Assert.Null(Run(new HostedPlan
        {
            Machines = [$"a={Programs} send-and-end close", $"b={Programs} send-and-end exit", $"m={Programs} count-bytes a b"],
        }));
        Assert.Equal(["a: 60000", "b: 60000"], _lines);
    }

    [Fact]
    public void Bytes_of_a_killed_or_lingering_sender_arrive_after_a_partition()
    {
        var incident = new HostedScript(
            new(StepAction.Fault, "m") { Fault = MachineFaultKind.CutOff, Delay = TimeSpan.FromSeconds(0.5) },
            new(StepAction.Start, "a") { Program = new(BuiltPrograms.Hosted, "listen-on-loopback"), Delay = TimeSpan.FromSeconds(5) },
            new(StepAction.Heal, "m"));
        HostedService[] services =
        [
            new("a", new(BuiltPrograms.Hosted, "send-and-end", "wait")),
            new("b", new(BuiltPrograms.Hosted, "send-and-end", "linger")),
            new("m", new(BuiltPrograms.Hosted, "count-bytes", "a", "b")) { MayLeak = true },
        ];
        Assert.Null(Run(SystemPlan.Of(new HostedSystem(services, "m") { Scripts = [incident] }, new HostedPlan())));
        Assert.Equal(["lingered 2 s", "a: 60000", "b: 60000"], _lines);
    }

    [Fact]
    public void A_listener_on_loopback_refuses_other_machines_and_the_report_says_why()
    {
        Violation found = Run(new HostedPlan { Machines = [$"db={Programs} listen-on-loopback", $"m={Programs} try-to-reach db"] })!;
        Assert.Equal(
            ["tcp: ConnectionRefused", "udp: ConnectionRefused", "from loopback: InvalidArgument", "foreign bind: AddressNotAvailable"],
            _lines);
        Assert.Contains("m cannot reach TCP port 80 of db, which listens only on a loopback", found.Message, StringComparison.Ordinal);
        Assert.Contains("m cannot reach UDP port 80 of db", found.Message, StringComparison.Ordinal);
    }

    private Violation? Run(HostedPlan plan)
    {
        plan = plan with { RunTimeout = RealTime.NoTimeout };
        HostedScenario scenario = fixture.WarmScenarioOf(plan, line => _lines.Add(line.Split("| ", 2)[^1]));
        return scenario.Run(new ScenarioRequest { Seed = 2, Profile = Profiles.Performance }).Result.Violation;
    }
}
