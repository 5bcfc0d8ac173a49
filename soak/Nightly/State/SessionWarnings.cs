using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Linearizability;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Trace.Messages;
using SimGraph.Soak.Rendering;

namespace SimGraph.Soak.Nightly.State;

/// <summary>The warnings of a session. Each is a counter of its runs, so they add up over turns and workers.</summary>
internal static class SessionWarnings
{
    private const string Prefix = "Warning: ";
    private const int SentencesMax = 20;

    public static IEnumerable<KeyValuePair<string, long>> Of(CampaignReport report) =>
    [
        .. report.Races.Select(static seen => OfRace(seen.Race.Subject, seen.Runs)),
        .. report.Counters.Where(static counter => counter is { Key: WorkloadModels.UndecidedCounter, Value: > 0 })
            .Select(counter => KeyValuePair.Create($"{Prefix}a history of {report.Scenario} was not decided", counter.Value)),
    ];

    public static IEnumerable<KeyValuePair<string, long>> Of(SuiteReport report) => report.Findings
        .Where(static finding => !finding.IsAccepted)
        .SelectMany(OfFinding);

    /// <summary>The names of the counters sort routes first, then the smallest margins, and data races last.</summary>
    public static IEnumerable<string> Sentences(IReadOnlyDictionary<string, long> counters)
    {
        string[] all =
        [
            .. counters.Where(static one => one.Key.StartsWith(Prefix, StringComparison.Ordinal))
                .Select(static one => $"{one.Key}, in {Quantity.Count(one.Value, "run")}.").Order(StringComparer.Ordinal),
        ];
        return all.Length <= SentencesMax ? all : [.. all[..SentencesMax], $"{Quantity.Count(all.Length - SentencesMax, "more warning")}."];
    }

    private static IEnumerable<KeyValuePair<string, long>> OfFinding(TestFinding finding) => finding switch
    {
        { Rank: FindingRank.Warning, Request.Verdict: { } verdict } =>
            [new(SafeText.Of($"{Prefix}{verdict.Title} (rule {verdict.Rule.Name})"), finding.Failures)],
        { Rank: FindingRank.Warning, Margin: { } margin } =>
            [new($"{Prefix}a margin of {(long)margin.TotalMilliseconds,3} ms fails {finding.Test}", finding.Failures)],
        { Result.Verdict: TestVerdict.DataRace } => [OfRace(finding.Result.Signature, finding.Failures)],
        _ => [],
    };

    private static KeyValuePair<string, long> OfRace(string subject, int runs) => new($"{Prefix}data race on {subject}", runs);
}
