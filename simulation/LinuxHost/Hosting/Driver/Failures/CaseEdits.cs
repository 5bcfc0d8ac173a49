using System.Globalization;
using System.Reflection;
using SimGraph.Hosting.Faults;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Running;
using SimGraph.Hosting.Threads;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;

namespace SimGraph.Hosting.Driver.Failures;

/// <summary>Enumerates the simpler variants of a hosted plan. They differ from it only in what a <see cref="HostedCase"/> has.</summary>
internal static class CaseEdits
{
    private const string RateEnding = "PartsPerMillion";

    private static readonly TimeSpan[] RoundTimes = [.. ((double[])[0, 0.1, 1, 10]).Select(TimeSpan.FromSeconds)];

    /// <summary>Removes all faults that did not occur in a run, and then only the listed ones among them.</summary>
    public static IEnumerable<PlanEdit> WithoutUnused(HostedPlan plan, HostedFault[] begun, RunResult run)
    {
        HostedPlan listed = begun.Length < plan.Faults.Count ? plan with { Faults = begun } : plan;
        bool Occurred(string prefix) => run.Faults.Keys.Any(
            kind => kind.Replace("-", string.Empty, StringComparison.Ordinal).StartsWith(prefix, StringComparison.OrdinalIgnoreCase));
        object network = Rates().Where(rate => !Occurred($"network.{rate.Name[..^RateEnding.Length]}"))
            .Aggregate((object)plan.Network, static (rates, rate) => PlanRecords.With(rates, rate, 0));
        bool hasClockFaults = plan.HasClockFaults && Occurred("clock.");
        HostedPlan used = listed with { Network = (NetworkFaultOptions)network, HasClockFaults = hasClockFaults };
        return Changed(plan, new("occurred", used), new("begun", listed));
    }

    /// <summary>Switches off all groups of options, and then each group.</summary>
    public static IEnumerable<PlanEdit> WithoutGroups(HostedPlan plan) => Changed(
        plan,
        new("all groups", Plain(plan)),
        new("network", plan with { Network = NetworkFaultOptions.None }),
        new("clocks", plan with { HasClockFaults = false }),
        new("scheduling", plan with { Scheduling = Ideal(plan.Scheduling) }),
        new("calendar", plan with { Calendar = WithoutBoundary(plan.Calendar) }));

    /// <summary>Removes all faults, then halves, quarters and so on, the latest first.</summary>
    public static IEnumerable<PlanEdit> WithoutFaults(HostedPlan plan)
    {
        for (int length = plan.Faults.Count; length >= 1; length = length == 1 ? 0 : (length + 1) / 2)
        {
            foreach (HostedFault[] part in plan.Faults.Chunk(length).Reverse())
            {
                HostedFault[] rest = [.. plan.Faults.Where(fault => !part.Contains(fault, ReferenceEqualityComparer.Instance))];
                yield return new PlanEdit($"only {string.Join<HostedFault>(", ", rest)}", plan with { Faults = rest });
            }
        }
    }

    /// <summary>Resets single network rates and scheduling options.</summary>
    public static IEnumerable<PlanEdit> WithoutOptions(HostedPlan plan) =>
        PlanEdits.Single(plan.Network).Select(edit => edit with { Plan = plan with { Network = (NetworkFaultOptions)edit.Plan } })
            .Concat(PlanEdits.Single(plan.Scheduling)
                .Select(edit => edit with { Plan = plan with { Scheduling = (Scheduling)edit.Plan } }));

    /// <summary>Removes the faults that strike by chance, or makes them rarer.</summary>
    public static IEnumerable<PlanEdit> WithLessChance(HostedPlan plan) =>
        !RunFaults.HasChance(plan) ? [] : [new PlanEdit("no chance", WithoutChance(plan)), Rarer(plan, 8), Rarer(plan, 2)];

    /// <summary>Lets each fault begin sooner, and gives it a round duration.</summary>
    public static IEnumerable<PlanEdit> WithRoundFaults(HostedPlan plan) => plan.Faults.SelectMany((fault, index) =>
    {
        IEnumerable<HostedFault> simpler =
        [
            .. fault.Skip > 0 ? [fault with { Skip = 0 }] : Array.Empty<HostedFault>(),
            .. RoundTimes.Where(time => time < fault.Duration).Select(time => fault with { Duration = time }),
        ];
        return simpler.Select(edited => new PlanEdit(
            $"{edited}", plan with { Faults = [.. plan.Faults.Select((other, place) => place == index ? edited : other)] }));
    });

    /// <summary>Returns the plan with only the faults that it lists one by one.</summary>
    public static HostedPlan WithoutChance(HostedPlan plan) =>
        Plain(plan) with { Faults = [.. plan.Faults.Where(static fault => fault.PauseMax == TimeSpan.Zero)] };

    private static HostedPlan Plain(HostedPlan plan) => plan with
    {
        Network = NetworkFaultOptions.None,
        HasClockFaults = false,
        Scheduling = Ideal(plan.Scheduling),
        Calendar = WithoutBoundary(plan.Calendar),
    };

    private static Scheduling Ideal(Scheduling scheduling) =>
        new() { SwitchPlaces = scheduling.SwitchPlaces, ReversedRace = scheduling.ReversedRace, ReversedAt = scheduling.ReversedAt };

    private static RunCalendar WithoutBoundary(RunCalendar calendar) =>
        calendar with { Boundary = DateBoundary.None, UntilBoundary = TimeSpan.Zero };

    private static IEnumerable<PlanEdit> Changed(HostedPlan plan, params PlanEdit[] edits) =>
        edits.Where(edit => !plan.Equals(edit.Plan)).DistinctBy(static edit => edit.Plan);

    private static IEnumerable<PropertyInfo> Rates() => PlanRecords.PropertiesOf(typeof(NetworkFaultOptions))
        .Where(static rate => rate.Name.EndsWith(RateEnding, StringComparison.Ordinal));

    private static PlanEdit Rarer(HostedPlan plan, int factor)
    {
        object network = Rates()
            .Aggregate((object)plan.Network, (rates, rate) => PlanRecords.With(rates, rate, (int)rate.GetValue(rates)! / factor));
        return new PlanEdit(string.Create(CultureInfo.InvariantCulture, $"{factor} times rarer"), plan with
        {
            Network = (NetworkFaultOptions)network,
            Faults = [.. plan.Faults.Select(fault => fault with { PauseMax = fault.PauseMax * factor })],
        });
    }
}
