using System.Reflection;
using SimGraph.Properties.Cluster;
using SimGraph.Properties.Cluster.Plan;
using SimGraph.Properties.Cluster.Workloads;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Sweeps;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Properties;

public sealed class WorkloadTests
{
    private readonly ClusterScenario _scenario = new();

    [Fact]
    public void Every_pair_of_workloads_is_drawn()
    {
        ClusterPlan[] plans = [.. Enumerable.Range(1, 2400).Select(seed => PlanOf((ulong)seed))];

        IEnumerable<string> wrong =
            from first in WorkloadKinds.All
            from second in WorkloadKinds.All
            where !plans.Any(plan => first.IsIn(plan) && second.IsIn(plan))
            select $"{first.Name} and {second.Name}";

        Assert.Empty(wrong);
    }

    [Fact]
    public void The_list_has_every_workload()
    {
        IEnumerable<object?> declared = typeof(Workload).Assembly.GetTypes().Where(static type => type.IsSubclassOf(typeof(Workload)))
            .Select(static type => type.GetProperty("Kind", BindingFlags.Public | BindingFlags.Static)?.GetValue(null));

        Assert.Equal(declared.Cast<WorkloadKind>().Select(NameOf).Order(), WorkloadKinds.All.Select(NameOf).Order());

        static string NameOf(WorkloadKind kind) => kind.Name;
    }

    [Fact]
    public void The_tables_have_every_exemption_and_restriction()
    {
        IEnumerable<Exemption> declared = typeof(Exemptions).GetProperties().Concat(typeof(Restrictions).GetProperties())
            .Select(static one => one.GetValue(null)).OfType<Exemption>();

        Assert.Equal(
            declared.Select(static one => one.Counter).Order(),
            Exemptions.All.Concat(Restrictions.All).Select(static one => one.Counter).Distinct().Order());
    }

    [Fact, Slow]
    public void A_sweep_adds_no_fault_that_a_workload_cannot_tolerate()
    {
        // The deadline of a handover assumes that nothing else fails.
        TimeSpan at = TimeSpan.FromSeconds(3);
        var plan = new ClusterPlan { SafetyTime = at * 1.2, Maneuvers = [new(at, ManeuverKind.LeaderStops, TimeSpan.FromSeconds(1))] };
        ClusterPlan swept = WithSweep(plan, plan with { Maneuvers = [] });

        RunResult result = _scenario.Run(new ScenarioRequest { Seed = 1 }, swept).Result;

        Assert.True(result.Violation is null, result.Violation?.Message);
        Assert.DoesNotContain("triggered", result.Faults.Keys);
    }

    [Fact, Slow]
    public void A_sweep_ends_the_writes_for_the_checks_that_need_it()
    {
        // This read replica gets entries only by asking for them, so it always lags while anybody writes.
        ClusterPlan plan = ServiceDraws.Small with
        {
            SafetyTime = TimeSpan.FromSeconds(3),
            Replicas = new() { Replicas = 1, OtherCentre = true, CentreIsBlocked = true, ThinkTimeMax = TimeSpan.FromMilliseconds(10) },
            Outage = new PlannedOutage(new LastingFaults { Kinds = [MachineFaultKind.Crash] }, FaultTarget.Numbered, 0, Operations: 2),
        };

        RunResult result = _scenario.Run(new ScenarioRequest { Seed = 1 }, WithSweep(plan, plan)).Result;

        Assert.True(result.Violation is null, result.Violation?.Message);
        Assert.Equal(1, result.Faults["triggered"]);
    }

    /// <summary>Adds a crash at the last site that a run of <paramref name="observed"/> offers to sweeps.</summary>
    private ClusterPlan WithSweep(ClusterPlan plan, ClusterPlan observed)
    {
        var windows = new RunWindows(1);
        _scenario.Run(new ScenarioRequest { Seed = 1, Windows = windows }, observed);
        SweepPoint point = windows.Sites.Select(static site => site.Point).MaxBy(static one => one.Step);
        return plan with { Triggers = [SweepFault.All.First(static fault => fault.Kind == MachineFaultKind.Crash).At(point, 0)] };
    }

    private ClusterPlan PlanOf(ulong seed) => (ClusterPlan)_scenario.Plan(new ScenarioRequest { Seed = seed });
}
