using System.Text.RegularExpressions;
using SimGraph.Hosting;
using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Rules.Exceptions;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>Which errors and leftovers of a system are the user's.</summary>
public sealed class HostedCauseTests(PatchingFixture fixture)
{
    private static readonly string Services = BuiltPrograms.Of("tests/Programs/HostedServices", "SimGraph.HostedServices");

    [Fact]
    public void A_fault_explains_only_the_errors_of_the_work_that_it_has_reached()
    {
        HostedService[] services =
            [Service("web", "web", "plain"), Service("other", "sleep", "600"), Service("cut", "sleep", "600"), Service("me", "outages")];
        var script = new HostedScript(
            Fault(MachineFaultKind.Crash, "other"), Fault(MachineFaultKind.CutOff, "cut"), Fault(MachineFaultKind.DiskFull, "me"),
            Fault(MachineFaultKind.Pause, "me") with { Delay = TimeSpan.FromSeconds(0.5), Duration = TimeSpan.FromMilliseconds(1) });
        RunResult result = Run(new HostedSystem(services, "me") { Scripts = [script], IgnoredChecks = [HostedChecks.HandlerException] });
        string[] expected =
        [
            "CallAsync HttpRequestException, caused by crash of other",
            "CallAsync UnavailableException, caused by crash of other",
            "CallSlowServerAsync TaskCanceledException, ignored",
            "CallThroughServiceAsync HttpRequestException, caused by crash of other",
            "CallWrongNameAsync HttpRequestException, ignored",
            "CallWrongPortAsync HttpRequestException, ignored",
            "CastInRecoveryAsync InvalidCastException, ignored",
            "FailAfterDelayAsync IOException, ignored",
            "FailAfterRecoveryAsync InvalidOperationException, ignored",
            "ForwardAsync InvalidOperationException, caused by crash of other",
            "GiveUpAsync InvalidOperationException, caused by crash of other",
            "ReadMisspelledFileAsync FileNotFoundException, ignored",
            "RefuseAsync InvalidOperationException, ignored",
            "WaitForNothingAsync TimeoutException, ignored",
            "WaitForSharedConnectionAsync UnavailableException, caused by partition of cut",
            "WriteAsync IOException, caused by disk full of me",
        ];
        string[] found = [.. HostedChecks.ToleratedIn(result.Counters)
            .Select(static one => Regex.Replace(one.Key, @"^(\w+) in \S+\.(\w+) .* on \w+", "$2 $1")).Order(StringComparer.Ordinal)];
        Assert.Null(result.Violation);
        Assert.True(expected.SequenceEqual(found), string.Join('\n', found));
    }

    [Fact]
    public void A_power_loss_explains_each_later_wait_for_the_rest_of_an_answer()
    {
        var script = new HostedScript(Fault(MachineFaultKind.PowerLoss, "web") with { Delay = TimeSpan.FromSeconds(0.5) });
        HostedService[] services = [Service("web", "answer-in-part"), Service("me", "wait-for-rest")];
        RunResult result = Run(new HostedSystem(services, "me") { Scripts = [script] });
        Assert.Null(result.Violation);
        Assert.EndsWith("power loss of web", Assert.Single(HostedChecks.ToleratedIn(result.Counters)).Key, StringComparison.Ordinal);
    }

    [Fact]
    public void An_exit_is_tolerated_only_if_the_program_has_started_before_its_dependency_was_healthy()
    {
        InstalledPrograms.RequireTracing();
        var program = new HostedProgram("/bin/sh", ["-c", "sleep 1; exit 1"]);
        var early = new HostedService("early", program) { Restart = RestartPolicy.Always, DependsOn = [new("web")] };
        RunResult result = Run(new HostedSystem([Service("web", "web", "plain"), early, Service("me", "sleep", "1")], "me"));
        Assert.NotNull(result.Violation);
        Assert.Contains(
            HostedChecks.ToleratedIn(result.Counters),
            static one => one.Value == 1 && one.Key.EndsWith("while a dependency starts", StringComparison.Ordinal));
    }

    [Fact]
    public void Only_the_users_own_running_work_is_a_leak_of_a_system()
    {
        RunResult result = Run(new HostedSystem([Service("me", "leave")], "me"));
        string message = result.Violation!.Message;
        Assert.Equal(HostedChecks.Leak, result.Violation.Name);
        Assert.All(
            ["PollAsync", "TickAsync", "AcceptAsync", "StartThread", "StartTimer"],
            place => Assert.Contains($"Leftovers.{place}", message, StringComparison.Ordinal));
        Assert.Contains("Leftovers.PollAsync does not end after Main", message, StringComparison.Ordinal);
        Assert.Contains("a timer of Leftovers.StartTimer does not end after Main", message, StringComparison.Ordinal);
        Assert.Equal(
            ["delay of Leftovers.AbandonDelay on me", "socket of Leftovers.OpenIdleSocket on me", "timer of Leftovers.SetTimeLimit on me"],
            HostedChecks.LeftoversIn(result.Counters).Select(static one => Regex.Replace(one.Key, "SimGraph.HostedServices.", "")));
    }

    [Fact]
    public void Work_of_a_service_is_judged_at_the_stop_of_its_object()
    {
        Assert.Matches(
            @"(?s)LateWriter.WriteAsync still runs after LateWriter.DisposeAsync has returned.*writes to a file +LateWriter.cs:19",
            Run(new HostedSystem([Service("me", "write", "forgotten")], "me")).Violation?.Message);
        Assert.Null(Run(new HostedSystem([Service("me", "write", "awaited")], "me")).Violation);
    }

    [Fact]
    public void The_strict_check_reports_idle_leftovers_with_their_place() => Assert.Contains(
        "Task.Delay that is not awaited, created by SimGraph.HostedServices.Leftovers.AbandonDelay",
        Run(new HostedSystem([Service("me", "leave")], "me"), checksLeaks: true).Violation!.Message, StringComparison.Ordinal);

    private static HostedService Service(string name, params string[] arguments) => new(name, new HostedProgram(Services, arguments));

    private static HostedStep Fault(MachineFaultKind kind, string target) => new(StepAction.Fault, target) { Fault = kind };

    private RunResult Run(HostedSystem system, bool checksLeaks = false)
    {
        HostedPlan plan = SystemPlan.Of(system, new HostedPlan { RunTimeout = RealTime.NoTimeout, ChecksLeaks = checksLeaks });
        return new HostedScenario(plan) { Runtime = fixture.Runtime, Print = static _ => { } }.Run(new() { Seed = 1 }, plan).Result;
    }
}
