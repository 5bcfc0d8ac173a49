// The consensus scenario finds planted defects that the cluster scenario misses. Coverage guidance finds fewer of them than plain seeds
// do, so it is not part of the mix, but the separate command `guide`. The exit code and --summary of a mix are those of cluster, unless
// consensus, which runs first, has a violation.

namespace SimGraph.Soak.Scenarios;

/// <summary>How <c>run</c> divides its time if no scenario is named.</summary>
internal static class DefaultMix
{
    public const string Main = "cluster";

    /// <summary>The consensus cores alone complete fifty times as many runs, and reach rare orders of elections and changes.</summary>
    public const string Cheapest = "consensus";

    public const double CheapestShare = 0.1;
    public const double MainShare = 1 - CheapestShare;

    /// <summary>Divides the time among scenarios equally, except that the main one alone stands for the mix.</summary>
    public static (string Scenario, double Share)[] SharesOf(IReadOnlyList<string> scenarios) => scenarios is [Main]
        ? [(Cheapest, CheapestShare), (Main, MainShare)]
        : [.. scenarios.Select(scenario => (scenario, 1.0 / scenarios.Count))];
}
