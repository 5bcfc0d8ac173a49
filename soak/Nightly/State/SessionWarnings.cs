using SimGraph.Hosting.Driver.Suites;
using SimGraph.Hosting.Model.Suites;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Reports;
using SimGraph.Soak.Rendering;

namespace SimGraph.Soak.Nightly.State;

/// <summary>The data races and margins of a session. Each is a counter of its runs, so they add up over turns and workers.</summary>
internal static class SessionWarnings
{
    private const string Prefix = "Warning: ";
    private const int SentencesMax = 20;

    public static IEnumerable<KeyValuePair<string, long>> Of(CampaignReport report) =>
        report.Races.Select(static seen => OfRace(seen.Race.Subject, seen.Runs));

    public static IEnumerable<KeyValuePair<string, long>> Of(SuiteReport report) => report.Findings
        .Where(static finding => !finding.IsAccepted)
        .Where(static finding => finding is { Result.Verdict: TestVerdict.DataRace } or { Rank: FindingRank.Warning, Margin: not null })
        .Select(static finding => finding.Margin is { } margin
            ? new($"{Prefix}a margin of {(long)margin.TotalMilliseconds,3} ms fails {finding.Test}", finding.Failures)
            : OfRace(finding.Result.Signature, finding.Failures));

    /// <summary>The names of the counters sort the smallest margins first, and data races last.</summary>
    public static IEnumerable<string> Sentences(IReadOnlyDictionary<string, long> counters)
    {
        string[] all =
        [
            .. counters.Where(static one => one.Key.StartsWith(Prefix, StringComparison.Ordinal))
                .Select(static one => $"{one.Key}, in {Quantity.Count(one.Value, "run")}.").Order(StringComparer.Ordinal),
        ];
        return all.Length <= SentencesMax ? all : [.. all[..SentencesMax], $"{Quantity.Count(all.Length - SentencesMax, "more warning")}."];
    }

    private static KeyValuePair<string, long> OfRace(string subject, int runs) => new($"{Prefix}data race on {subject}", runs);
}
