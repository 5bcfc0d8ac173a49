namespace SimGraph.Rules.Exceptions;

/// <summary>The names of the checks that a user can switch off. The name of each violation starts with that of its check.</summary>
internal static class HostedChecks
{
    public const string Unhandled = "unhandled";
    public const string ExitCode = "hosted.exit-code";
    public const string ServerExit = "hosted.server-exit";
    public const string HandlerException = "hosted.handler-exception";
    public const string BackgroundException = "hosted.background-exception";
    public const string Hang = "hosted.hang";
    public const string Leak = "hosted.leak";
    public const string CollectionRace = "hosted.collection-race";
    public const string DataRace = "hosted.data-race";
    public const string MissedProbe = "hosted.missed-probe";
    public const string Inconclusive = "hosted.inconclusive";

    /// <summary>Starts the names of the counters of requests. The service, a colon and the outcome follow.</summary>
    public const string RequestsPrefix = "requests to ";

    /// <summary>Starts the names of the counters of exceptions that were not violations. The rest describes the exception.</summary>
    public const string ToleratedPrefix = "tolerated ";

    /// <summary>Starts the names of the counters of leftovers that were not violations.</summary>
    public const string LeftoverPrefix = "left open: ";

    public static IReadOnlyList<string> All { get; } =
    [
        Unhandled, ExitCode, ServerExit, HandlerException, BackgroundException, Hang, Leak, CollectionRace, DataRace, MissedProbe,
        Inconclusive,
    ];

    /// <summary>Returns the error message for the first unknown name, or null.</summary>
    public static string? FindUnknown(IEnumerable<string> names) => names.Except(All)
        .Select(static unknown => $"there is no check '{unknown}'; there are: {string.Join(", ", All)}").FirstOrDefault();

    /// <summary>Selects the tolerated exceptions from the counters of a run or a campaign, the most frequent first.</summary>
    public static IReadOnlyList<KeyValuePair<string, long>> ToleratedIn(IReadOnlyDictionary<string, long> counters) =>
        WithPrefix(ToleratedPrefix, counters);

    public static IReadOnlyList<KeyValuePair<string, long>> LeftoversIn(IReadOnlyDictionary<string, long> counters) =>
        WithPrefix(LeftoverPrefix, counters);

    private static KeyValuePair<string, long>[] WithPrefix(string prefix, IReadOnlyDictionary<string, long> counters) =>
    [
        .. counters.Where(counter => counter.Key.StartsWith(prefix, StringComparison.Ordinal))
            .OrderByDescending(static counter => counter.Value).ThenBy(static counter => counter.Key, StringComparer.Ordinal)
            .Select(counter => KeyValuePair.Create(counter.Key[prefix.Length..], counter.Value)),
    ];
}
