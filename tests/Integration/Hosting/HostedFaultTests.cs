using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Faults;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;
using SimGraph.Simulation.Trace;
using Xunit;
using static SimGraph.Simulation.Faults.MachineFaultKind;

namespace SimGraph.Tests.Hosting;

/// <summary>The faults that the profile swarm draws for hosted programs, and their effects.</summary>
public sealed class HostedFaultTests(PatchingFixture fixture)
{
    private const int Seeds = 400;

    private static readonly HostedPlan Orders = new()
    {
        Machines = [$"db={BuiltPrograms.QuotedHosted} orders /simgraph-orders", $"m={BuiltPrograms.QuotedHosted} order db 3"],
        Unreliable = ["db"],
        RunTimeout = RealTime.NoTimeout,
    };

    [Fact]
    public void An_answer_is_lost_after_its_request_was_handled()
    {
        (RunResult result, List<string> lines, _) = Run(new HostedFault(LoseInFlight, "db", TimeSpan.Zero) { Event = "send", Skip = 1 });
        Assert.Equal(["1 saved as 1", "2 failed", "2 saved as 3", "3 saved as 4"], lines);
        Assert.Equal(1, result.Faults["network.lost-in-flight"]);
    }

    [Fact]
    public void A_crash_falls_between_a_flush_and_the_next_send()
    {
        (_, List<string> lines, List<TraceKind> events) = Run(new HostedFault(Crash, "db", TimeSpan.FromSeconds(0.5)) { Event = "flush" });
        Assert.Equal(["1 failed", "1 saved as 2", "2 saved as 3", "3 saved as 4"], lines);
        Assert.Equal([TraceKind.Flush, TraceKind.Fault, TraceKind.Crash], events.SkipWhile(static kind => kind != TraceKind.Flush).Take(3));
    }

    [Fact]
    public void The_power_fails_between_a_write_and_its_flush()
    {
        (RunResult result, List<string> lines, List<TraceKind> events) =
            Run(new HostedFault(PowerLoss, "db", TimeSpan.FromSeconds(0.5)) { Event = "write", Skip = 2 });
        Assert.Equal(["1 saved as 1", "2 saved as 2", "3 failed", "3 saved as 3"], lines);
        Assert.Equal([TraceKind.Write, TraceKind.Fault], events.TakeWhile(static kind => kind != TraceKind.PowerLoss).TakeLast(2));
        Assert.Equal(1, result.Faults["disk.lost-writes"]);
    }

    [Fact]
    public void Loss_in_transit_spares_connections_within_a_machine()
    {
        HostedPlan plan = Orders with
        {
            Machines = [$"m={BuiltPrograms.QuotedHosted} loopback"],
            Faults = [new HostedFault(LoseInFlight, "m", TimeSpan.Zero) { Event = "send" }],
        };
        RunResult result = fixture.WarmScenarioOf(plan).Run(new ScenarioRequest { Seed = 1 }, plan).Result;
        Assert.Null(result.Violation);
        Assert.Equal(["lose-in-flight"], result.Faults.Keys);
    }

    [Theory]
    [InlineData(LoseInFlight, "answer")]
    [InlineData(Crash, "flush")]
    [InlineData(PowerLoss, "write")]
    public void Short_runs_meet_a_fault_and_long_runs_meet_few(MachineFaultKind kind, string trigger)
    {
        HostedFault[][] aimed =
            [.. Plans(Orders).Select(plan => plan.Faults!.Where(fault => fault.Kind == kind && fault.Event == trigger).ToArray())];
        Assert.InRange(aimed.Count(static faults => faults.Any(static fault => fault.Skip < 20)), Seeds / 3, Seeds * 2 / 3);
        Assert.InRange(aimed.Count(static faults => faults.Any(static fault => fault.Skip > 5_000)), Seeds / 3, Seeds * 2 / 3);
        Assert.All(aimed, static faults => Assert.InRange(faults.Length, 0, 16));
    }

    [Fact]
    public void Rates_vary_and_some_runs_are_quiet()
    {
        HostedPlan[] plans = Plans(Orders);
        Assert.InRange(plans.Count(static plan => plan.Faults is [] && plan.Network == NetworkFaultOptions.None), Seeds / 16, Seeds / 4);
        Assert.InRange(plans.DistinctBy(static plan => plan.Network).Count(), Seeds * 3 / 4, Seeds);
        Assert.Contains(plans, static plan => plan.Network.MutePartsPerMillion > 0);
    }

    [Fact]
    public void Reliable_machines_have_only_faults_of_their_links() => Assert.Equal(
        [Partition, LoseInFlight],
        Plans(Orders with { Unreliable = [] }).SelectMany(static plan => plan.Faults!).Select(static one => one.Kind).Distinct().Order());

    [Fact]
    public void Faults_are_recorded_and_shrink_one_by_one()
    {
        HostedPlan plan = Plans(Orders).First(static plan => plan.Faults!.Count > 1 && plan.Faults[^1].Kind is null);
        Assert.Equal(plan.Faults, ((HostedPlan)PlanText.Read(PlanText.Write(plan), typeof(HostedPlan))).Faults);
        Assert.Equal(
            plan.Faults!.Count,
            PlanEdits.Single(plan).Count(edit => ((HostedPlan)edit.Plan).Faults!.Count == plan.Faults.Count - 1));
    }

    private static HostedPlan[] Plans(HostedPlan plan)
    {
        var scenario = new HostedScenario(plan);
        return [.. Enumerable.Range(1, Seeds).Select(seed => (HostedPlan)scenario.Plan(new() { Seed = (ulong)seed }))];
    }

    /// <summary>Returns the result, the output, and the events of the server.</summary>
    private (RunResult Result, List<string> Lines, List<TraceKind> Events) Run(HostedFault fault)
    {
        var lines = new List<string>();
        var events = new List<TraceRecord>();
        HostedScenario scenario = fixture.WarmScenarioOf(Orders, line => lines.Add(line.Split("| ", 2)[^1]));
        RunResult result = scenario.Run(new() { Seed = 1, TraceListener = events.Add }, Orders with { Faults = [fault] }).Result;
        Assert.Null(result.Violation);
        return (result, lines, [.. events.Where(static happened => happened.Machine == "db").Select(static happened => happened.Kind)]);
    }
}
