namespace SimGraph.Simulation.Exploration;

/// <summary>
/// What some run must have done for a campaign to prove anything. A premise is a counter whose name has the reason and the remedy, so it
/// adds up over runs, processes and the turns of a soak session. It is unmet if it exists and its sum is 0.
/// </summary>
internal static class Premises
{
    public const string Prefix = Kernel.World.PremisePrefix;

    public static KeyValuePair<string, long> Of(bool isMet, string otherwise) => new(Prefix + otherwise, isMet ? 1 : 0);

    public static bool Includes(string counter) => counter.StartsWith(Prefix, StringComparison.Ordinal);

    /// <summary>Returns the reasons of the unmet premises; null if there are none.</summary>
    public static string? ShortcomingOf(IEnumerable<KeyValuePair<string, long>> counters)
    {
        IEnumerable<string> unmet = Sum(counters).Where(static one => one.Value == 0 && Includes(one.Key))
            .Select(static one => one.Key[Prefix.Length..]);
        return string.Join(". Also, ", unmet) is [_, ..] text ? text : null;
    }

    /// <summary>Adds the counters that have the same name.</summary>
    public static SortedDictionary<string, long> Sum(IEnumerable<KeyValuePair<string, long>> counters)
    {
        var sums = new SortedDictionary<string, long>(StringComparer.Ordinal);
        foreach ((string name, long count) in counters)
        {
            sums[name] = sums.GetValueOrDefault(name) + count;
        }

        return sums;
    }
}
