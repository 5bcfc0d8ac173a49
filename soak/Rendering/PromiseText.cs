using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Soak.Rendering;

/// <summary>Says which promises the runs of a campaign have checked. See <see cref="World.CountPromise"/>.</summary>
internal static class PromiseText
{
    /// <summary>Returns none after any violation, even an accepted one, because it does not say which promises it breaks.</summary>
    public static string[] Held(CampaignReport report) => report is not { Violations: [], Accepted: [] } ? [] :
    [
        .. from promise in PromiseCounters.In(report.Counters)
           where promise.Runs > 0
           orderby promise.Runs descending
           select $"{promise.Text} ({Quantity.Count(promise.Runs, "run")})",
    ];

    public static string[] Unchecked(CampaignReport report) =>
        [.. PromiseCounters.In(report.Counters).Where(static promise => promise.Runs == 0).Select(static one => $"whether {one.Text}")];
}
