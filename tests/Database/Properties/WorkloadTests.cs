using System.Reflection;
using SimGraph.Properties.Cluster;
using SimGraph.Properties.Cluster.Plan;
using SimGraph.Properties.Cluster.Workloads;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Sweeps;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Properties;

public sealed class WorkloadTests
{
    private readonly ClusterScenario _scenario = new();

    [Fact]
    public void Every_pair_of_workloads_is_drawn_or_excluded_with_a_reason()
    {
        ClusterPlan[] plans = [.. Enumerable.Range(1, 2400).Select(seed => PlanOf((ulong)seed))];

        IEnumerable<string> wrong =
            from first in WorkloadKinds.All
            from second in WorkloadKinds.All
            let runs = plans.Count(plan => first.IsIn(plan) && second.IsIn(plan))
            let reason = WorkloadKinds.WhyExcluded(first, second)?.Reason
            where runs > 0 != string.IsNullOrWhiteSpace(reason)
            select $"{first.Name} and {second.Name}: {runs} runs, excluded because '{reason}'";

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
        // The sweep strikes during the handover of this seed, whose deadline assumes that nothing else fails.
        const ulong Seed = 4;
        Assert.Contains(PlanOf(Seed).Maneuvers, static maneuver => maneuver.IsHandover);
        var swept = (ClusterPlan)Sweep.PlanOf(_scenario, Seed, Profiles.Swarm, "12527973853381301893 34920000 2 0 200000")!;
        Assert.NotEmpty(swept.Triggers);

        RunResult result = _scenario.Run(new ScenarioRequest { Seed = Seed }, swept).Result;

        Assert.True(result.Violation is null, result.Violation?.Message);
    }

    [Fact, Slow]
    public void A_sweep_ends_the_writes_for_the_checks_that_need_it()
    {
        // A read replica of this seed gets entries only by asking for them, so it always lags while anybody writes.
        const ulong Seed = 7000016;
        var swept = (ClusterPlan)Sweep.PlanOf(_scenario, Seed, Profiles.Brutal, "10323490117316537905 30448855 1 0 200000")!;
        Assert.True(swept is { Replicas.CentreIsBlocked: true, Outage: not null });

        RunResult result = _scenario.Run(new ScenarioRequest { Seed = Seed, Profile = Profiles.Brutal }, swept).Result;

        Assert.True(result.Violation is null, result.Violation?.Message);
    }

    private ClusterPlan PlanOf(ulong seed) => (ClusterPlan)_scenario.Plan(new ScenarioRequest { Seed = seed });
}
