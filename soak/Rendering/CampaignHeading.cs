using System.Globalization;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Soak.Rendering;

/// <summary>The title of a campaign, and its progress towards its limit.</summary>
internal sealed class CampaignHeading(string name, string description, string seedLabel, ExplorerOptions options)
{
    public string Subject => $"Simulating: {SafeText.Of(description).ReplaceLineEndings(" ")}";

    public string Title => string.Create(
        CultureInfo.InvariantCulture,
        $"{name}, profile {options.Profile}, {seedLabel} {options.FromSeed}, {Quantity.Count(options.Jobs, "job")}");

    /// <summary>The completed fraction, from 0 to 1; 0 if the campaign has no limit.</summary>
    public double Done(CampaignProgress progress) => Math.Min(
        1,
        Math.Max(
            options.Time is { } time ? progress.SearchTime / time : 0,
            options.Seeds is { } seeds ? (double)progress.Runs / seeds : 0));

    public string Limit(CampaignProgress progress)
    {
        string elapsed = Quantity.Time(options.Time is null ? progress.Elapsed : progress.SearchTime);
        return (options.Time, options.Seeds) switch
        {
            ({ } time, null) => $"{elapsed} of {Quantity.Time(time)}",
            (null, { } seeds) => $"{elapsed}, {Quantity.Count(progress.Runs)} of {Quantity.Count(seeds)} seeds",
            ({ } time, { } seeds) =>
                $"{elapsed} of {Quantity.Time(time)}, {Quantity.Count(progress.Runs)} of {Quantity.Count(seeds)} seeds",
            _ => elapsed,
        };
    }
}
