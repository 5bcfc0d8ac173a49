using SimGraph.Rules.Exceptions;

namespace SimGraph.Soak.Rendering;

/// <summary>Lists the exceptions and leftovers of hosted programs that were not violations.</summary>
internal static class ToleratedView
{
    private const int KindsMax = 10;

    public static void Write(IReadOnlyDictionary<string, long> counters, Terminal terminal)
    {
        Write("Unhandled exceptions that were tolerated:", HostedChecks.ToleratedIn(counters), terminal);
        Write("Left open at an exit, which only --leaks reports as a violation:", HostedChecks.LeftoversIn(counters), terminal);
    }

    private static void Write(string title, IReadOnlyList<KeyValuePair<string, long>> tolerated, Terminal terminal)
    {
        if (tolerated.Count == 0)
        {
            return;
        }

        terminal.Out.WriteLine();
        terminal.Out.WriteLine(title);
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
