using SimGraph.Rules.Exceptions;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Faults;

namespace SimGraph.Soak.Rendering;

/// <summary>Says what the runs of hosted services have exercised.</summary>
internal static class ExerciseText
{
    /// <summary>Returns a line for each service, such as <c>api: 120 HTTP 2xx, 3 unanswered</c>.</summary>
    public static IEnumerable<string> Requests(IReadOnlyDictionary<string, long> counters) =>
        from counter in counters
        where counter.Key.StartsWith(HostedChecks.RequestsPrefix, StringComparison.Ordinal)
        let parts = counter.Key[HostedChecks.RequestsPrefix.Length..].Split(": ", 2)
        orderby counter.Value descending
        group (Outcome: parts[^1], Count: counter.Value) by parts[0] into service
        let outcomes = service.Where(static one => one.Count > 0).Select(static one => $"{Quantity.Count(one.Count)} {one.Outcome}")
        select $"{service.Key}: {string.Join(", ", outcomes.DefaultIfEmpty("none"))}";

    /// <summary>The kinds of faults that have begun, by the names that Compose files use.</summary>
    public static IEnumerable<string> Struck(IEnumerable<KeyValuePair<string, long>> faults) => faults
        .IntersectBy(Enum.GetValues<MachineFaultKind>().Select(FaultKinds.NameOf), static kind => kind.Key)
        .OrderByDescending(static kind => kind.Value).Select(static kind => $"{kind.Key} {Quantity.ShortCount(kind.Value)}");

    /// <summary>The sentences of <c>test</c>, <c>soak</c> and result files; none without services.</summary>
    /// <param name="counters">A sum of <see cref="CampaignReport.CountersAndFaults"/>.</param>
    public static string[] Sentences(IReadOnlyDictionary<string, long> counters) =>
        Requests(counters).Select(static line => $"Requests to {line}.").ToArray() is [_, ..] requests
            ? [.. requests, $"Faults that struck: {string.Join(", ", Struck(counters).DefaultIfEmpty("none"))}."] : [];
}
