namespace SimGraph.Hosting.Suites.Driver.Campaigns;

/// <summary>How much a test was explored under faults.</summary>
/// <param name="Aimed">The number of faults that are aimed at its distinct calls.</param>
/// <param name="Tried">How many of those had their run.</param>
/// <param name="Runs">The number of runs, including those with drawn faults.</param>
internal readonly record struct FaultTotals(int Aimed, int Tried, int Runs);
