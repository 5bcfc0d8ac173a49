using SimGraph.Hosting.Model.Plans;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;

namespace SimGraph.Hosting.Driver.Failures;

/// <summary>Counts the faults of a hosted run.</summary>
internal static class RunFaults
{
    // A fault that an event triggers is counted again under its own kind.
    private const string Triggered = "triggered";

    /// <summary>Whether faults strike by chance, so that the plan does not list each of them.</summary>
    public static bool HasChance(HostedPlan plan) =>
        plan.Network != NetworkFaultOptions.None || plan.HasClockFaults || plan.Scheduling.StallMax > TimeSpan.Zero
        || plan.Faults.Any(static fault => fault.PauseMax > TimeSpan.Zero);

    /// <summary>Returns the number of listed and scripted faults. If faults also strike by chance, every injection counts.</summary>
    public static long Count(HostedPlan plan, RunResult result)
    {
        int scripted = plan.System.Scripts.SelectMany(static script => script.Steps).Count(static step => step.Fault is not null);
        long injected = HasChance(plan) ? InjectedIn(result).Sum(static kind => kind.Value) : 0;
        return Math.Max(plan.Faults.Count + scripted, injected);
    }

    public static IEnumerable<KeyValuePair<string, long>> InjectedIn(RunResult result) =>
        result.Faults.Where(static kind => kind.Key != Triggered).OrderBy(static kind => kind.Key, StringComparer.Ordinal);
}
