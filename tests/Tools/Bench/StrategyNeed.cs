namespace SimGraph.Soak.Tools.Bench;

/// <summary>How many schedules a strategy needs for a bug.</summary>
/// <param name="Median">The lower median of the campaigns; null if the median campaign did not find the bug.</param>
/// <param name="Found">The number of campaigns that found the bug.</param>
/// <param name="Campaigns">The total number of campaigns.</param>
internal sealed record StrategyNeed(long? Median, int Found, int Campaigns);
