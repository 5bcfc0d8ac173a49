using SimGraph.Hosting.Model.Description;

namespace SimGraph.Soak.Rendering;

/// <summary>Lists the exceptions of hosted request handlers and background services that were not violations.</summary>
internal static class ToleratedView
{
    private const int KindsMax = 10;

    public static void Write(IReadOnlyDictionary<string, long> counters, Terminal terminal)
    {
        IReadOnlyList<KeyValuePair<string, long>> tolerated = HostedChecks.ToleratedIn(counters);
        if (tolerated.Count == 0)
        {
            return;
        }

        terminal.Out.WriteLine();
        terminal.Out.WriteLine("Unhandled exceptions that were tolerated:");
        foreach ((string kind, long count) in tolerated.Take(KindsMax))
        {
            terminal.Out.WriteLine($"  {Quantity.Count(count),7}  {kind}");
        }

        if (tolerated.Count > KindsMax)
        {
            terminal.Out.WriteLine($"  and {tolerated.Count - KindsMax} more kinds");
        }
    }
}
