namespace SimGraph.Simulation.Kernel;

/// <summary>A promise of <see cref="World.CountPromise"/> is a counter with the promise in its name, so it adds up over runs.</summary>
internal static class PromiseCounters
{
    private const string Prefix = "promise: ";

    public static string NameOf(string promise) => Prefix + promise;

    public static bool Includes(string counter) => counter.StartsWith(Prefix, StringComparison.Ordinal);

    /// <summary>Returns each promise among the counters of a campaign, with the number of runs that have checked it.</summary>
    public static IEnumerable<(string Text, long Runs)> In(IReadOnlyDictionary<string, long> counters) =>
        counters.Where(static one => Includes(one.Key)).Select(static one => (one.Key[Prefix.Length..], one.Value));
}
