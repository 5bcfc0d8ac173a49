using SimGraph.Hosting;
using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Faults;
using SimGraph.Hosting.Model.Description;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Network;
using Xunit;
using static SimGraph.Simulation.Faults.MachineFaultKind;

namespace SimGraph.Tests.Hosting;

/// <summary>The faults that seeds draw for a system, and the validation of its scripts.</summary>
public sealed class SystemFaultPlanTests
{
    private const int Seeds = 400;
    private static readonly HostedProgram Program = new(typeof(SystemFaultPlanTests).Assembly.Location);

    private static readonly HostedSystem Shop = new(
        [
            new("shop", Program) { Replicas = 2, IsUnreliable = true, Restart = RestartPolicy.Always, Upgrade = Program },
            new("cache", Program) { IsUnreliable = true },
            new("payments", Program),
            new("audit", Program),
            new("customers", Program) { IsUnreliable = true },
        ],
        "customers")
    { Check = "audit" };

    public static TheoryData<string> FaultyProfiles => [Profiles.Swarm, Profiles.Lite, Profiles.Brutal];

    [Theory]
    [MemberData(nameof(FaultyProfiles))]
    public void Default_faults_spare_what_a_careful_service_cannot_withstand(string profile)
    {
        HostedFault[] faults = [.. Plans(Shop, profile).SelectMany(static plan => plan.Faults!)];
        Assert.Equal(
            [Wipe, StorageOutage, FailedFlush, FailingDevice, StartTwice, StatError, DeadAddress, OutputStall],
            Enum.GetValues<MachineFaultKind>().Where(static kind => !FaultKinds.IsOfCall(kind))
                .Where(kind => FaultKinds.IsSupported(kind) && faults.All(fault => fault.Kind != kind)));
        Assert.Equal(["cache", "shop"], MachinesOf(static kind => !FaultKinds.IsOfNetwork(kind)));
        Assert.Equal(["shop"], MachinesOf(FaultKinds.IsDiskError));
        Assert.Equal(["cache", "payments", "shop"], MachinesOf(static kind => kind == LoseInFlight));

        string[] MachinesOf(Func<MachineFaultKind, bool> matches) =>
            [.. faults.Where(fault => matches(fault.Kind!.Value)).Select(static fault => fault.Machine)
                .Distinct().Order(StringComparer.Ordinal)];
    }

    [Theory]
    [InlineData("", Crash, "crash cannot occur without a service in 'unreliable'")]
    [InlineData("db", Upgrade, "upgrade cannot occur without a service in 'upgrade'")]
    [InlineData("client", Clog, "no fault can strike client")]
    public void A_campaign_refuses_faults_that_cannot_occur(string unreliable, MachineFaultKind kind, string error)
    {
        var system = new HostedSystem([new("db", Program), new("client", Program)], "client") { RandomFaults = [Partition, kind] };
        HostedPlan plan = SystemPlan.Of(system, new HostedPlan { Unreliable = [unreliable] });
        Assert.Contains(error, Assert.Throws<UsageException>(() => SystemSwarm.Checked(plan)).Message, StringComparison.Ordinal);
        SystemSwarm.Checked(SystemPlan.Of(Shop with { RandomFaults = [Partition, kind] }, new HostedPlan()));
    }

    [Fact]
    public void Runs_have_few_faults_with_outages_from_milliseconds_to_minutes()
    {
        HostedPlan[] plans = Plans(Shop);
        Assert.All(plans, static plan => Assert.InRange(plan.Faults!.Count(static fault => fault.Skip < 63), 0, 7));
        Assert.InRange(plans.Count(static plan => plan.Faults!.Any(static fault => fault.Kind == Upgrade)), Seeds * 3 / 4, Seeds - 1);
        double[] seconds = [.. plans.SelectMany(static plan => plan.Faults!).Where(static fault => fault.Kind == Crash)
            .Select(static fault => fault.Duration.TotalSeconds)];
        Assert.InRange(seconds.Min(), 0.001, 0.01);
        Assert.InRange(seconds.Max(), 60, 120);
    }

    [Fact]
    public void A_system_restricts_the_kinds_the_outages_and_the_time()
    {
        TimeSpan time = TimeSpan.FromSeconds(15);
        HostedPlan[] plans = Plans(Shop with { RandomFaults = [Wipe, Split], OutageMax = TimeSpan.FromSeconds(3), FaultTime = time });
        HostedFault[] faults = [.. plans.SelectMany(static plan => plan.Faults!)];
        Assert.Equal([Wipe, Split], faults.Select(static fault => fault.Kind!.Value).Distinct().Order());
        Assert.All(faults, fault => Assert.True(fault.From < time && fault is { Event: null, Duration.TotalSeconds: > 0 and <= 3 }));
        Assert.All(plans, static plan => Assert.Equal(0, plan.Network.ResetPartsPerMillion + plan.Network.SilencePartsPerMillion));
    }

    [Fact]
    public void An_empty_list_and_the_profile_performance_have_no_faults() => Assert.All(
        [.. Plans(Shop with { RandomFaults = [] }, Profiles.Brutal), .. Plans(Shop, Profiles.Performance)],
        static plan => Assert.True(plan.Faults is [] && plan.Network == NetworkFaultOptions.None));

    [Fact]
    public void An_invalid_step_is_named_with_its_problem()
    {
        var crash = new HostedStep(StepAction.Fault, "shop-2") { Fault = Crash };
        (HostedStep Step, string Problem)[] cases =
        [
            (crash with { Targets = ["shop-3"] }, "there is no service or replica 'shop-3'"),
            (crash with { After = new("request", "shop") { To = "bank" } }, "there is no service or replica 'bank'"),
            (crash with { After = new("flush", "shop") { To = "cache" } }, "the event 'flush' has no receiver"),
            (crash with { After = new("flush", "shop") { Number = 0 } }, "events are counted from 1"),
            (crash with { After = new("flush", "shop") { Containing = "a" } }, "only a request, an answer and a message"),
            (crash with { Fault = TransientError, After = new("answer", "shop") }, "the fault transient-error begins before its call"),
            (crash with { Fault = TransientError, After = new("request", "shop") }, "the fault transient-error strikes the awaited"),
            (crash with { After = new("answer", "shop") { Containing = "" } }, "the text that a request contains"),
            (crash with { Fault = null }, "it does not name the kind"),
            (crash with { Fault = Clone }, "the fault clone is not supported"),
            (crash with { Fault = ClockJump }, "a clock jump needs an amount"),
            (crash with { Others = ["cache"] }, "only partition"),
            (crash with { Duration = TimeSpan.MaxValue }, "its times must be"),
            (crash with { Targets = [] }, "the fault crash names no service"),
            (crash with { Targets = [], After = new("send", "customers") }, "a script cannot end or start 'customers'"),
            (new(StepAction.Upgrade, "cache"), "no build is given to which 'cache'"),
            (new(StepAction.Stop), "it names no service"),
            (crash with { EndsScriptOnSuccess = true }, "only a run can end its script on success"),
            (new(StepAction.Run, "cache") { EndsScriptOnSuccess = true }, "a run that ends its script on success needs ExitCode"),
        ];
        Assert.All(cases, invalid => Assert.StartsWith(
            $"step 2 of the script: {invalid.Problem}",
            Assert.ThrowsAny<FormatException>(() => SystemPlan.Of(Shop with { Scripts = [new(crash, invalid.Step)] }, new())).Message,
            StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("", 1)]
    [InlineData(""", "System": null, "Faults": null""", 1)]
    [InlineData(""", "System": null, "Faults": []""", 0)]
    public void An_older_plan_of_machines_becomes_a_system_with_the_faults_that_it_implies(string rest, int recurring)
    {
        HostedPlan plan =
            Read(PlanText.Write(Read($$"""{"Machines": ["db=A=1 db.dll 'x y'", "m=m.dll"], "Unreliable": ["db"]{{rest}}}""")));
        Assert.Equal(["db=A=1 db.dll 'x y'", "m=m.dll"], plan.Machines);
        Assert.Equal(("m", SystemRules.OfMachines), (plan.System.Workload, plan.System.Rules));
        Assert.Equal(Enumerable.Repeat(HostedFault.Recurring("db"), recurring), plan.Faults);

        static HostedPlan Read(string text) => (HostedPlan)PlanText.Read(text, typeof(HostedPlan));
    }

    private static HostedPlan[] Plans(HostedSystem system, string profile = Profiles.Swarm)
    {
        HostedPlan plan = SystemPlan.Of(system, new HostedPlan());
        return [.. Enumerable.Range(1, Seeds).Select(seed => new SystemSwarm(plan, new(new SeededChoices((ulong)seed)), profile).Draw())];
    }
}
