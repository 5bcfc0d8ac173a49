namespace SimGraph.Soak.Tools.Bench;

/// <summary>How many schedules a strategy needs for a bug.</summary>
/// <param name="Median">The lower median of the trials; null if the median trial did not find the bug.</param>
/// <param name="Found">The number of trials that found the bug.</param>
/// <param name="Trials">The total number of trials.</param>
internal sealed record StrategyNeed(long? Median, int Found, int Trials);
