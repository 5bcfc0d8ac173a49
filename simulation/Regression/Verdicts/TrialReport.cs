using SimGraph.Rules.Coverage;
using SimGraph.Rules.Findings;
using SimGraph.Rules.Judging;
using SimGraph.Rules.Trials;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Regression.Verdicts;

/// <summary>Collects the results of a test's searches, and turns them into its verdict and its text.</summary>
internal sealed class TrialReport(TrialOptions options)
{
    private const string OnlySimulated =
        "Only `simgraph test --faults` checks: background workers, calls outside EF Core, overlaps inside a statement, caches, timeouts, "
        + "cancellations, leaks, restarts, crashes, a second replica, passing time, and data races.";

    public List<RequestFinding> Findings { get; } = [];

    public List<RouteCoverage> Coverage { get; } = [];

    public List<string> Notes { get; } = [];

    /// <summary>Why a search has no verdict; null if each has one.</summary>
    public string? Obstacle { get; set; }

    /// <summary>A hosted service of the application; null if it has none.</summary>
    public string? Worker { get; set; }

    public bool IsDecided => Obstacle is not null || Findings.Exists(Fails);

    public bool Fails(RequestFinding finding)
    {
        bool isGrave = finding.Verdict is { IsMinor: false } or { MayRise: true };
        bool isRequested = isGrave && UnacceptedRulesOf(finding).Any(options.FailOn.Contains);
        return isRequested || (IsUnacceptedError(finding) && !MayBeRepairedByWorker(finding));
    }

    /// <summary>Returns the text of a pass, or throws the failure.</summary>
    public string Conclude()
    {
        string[] failed = [.. Findings.Where(Fails).SelectMany(UnacceptedRulesOf).Distinct()];
        string text = string.Join('\n', Lines().SelectMany(static lines => lines.Split('\n')).Select(SafeText.Of));
        if (failed is not [])
        {
            throw new FindingException(Obstacle is null ? text : $"{text}\nThe trials ended early. {Obstacle}", failed);
        }

        string? obstacle = Obstacle ?? Findings.Where(IsUnacceptedError).Select(WorkerObstacle).FirstOrDefault();
        return obstacle is null ? text : throw new InconclusiveException($"Inconclusive: {obstacle}\n\n{text}".TrimEnd());
    }

    private static IEnumerable<string> LinesOf(RouteCoverage route) =>
    [
        $"{MessageText.Count(route.Trials, "trial")} of {route.Route}.",
        .. route.DescribeScope().Select(static line => $"  {line}"),
        .. from gap in route.Gaps
           where gap.Remedy != RequestGaps.UseSimulator && gap != RequestGaps.Unfinished
           select $"  Not checked: {gap.Reason} {gap.Remedy}",
    ];

    private IEnumerable<string> UnacceptedRulesOf(RequestFinding finding) =>
        finding.OtherRules.Prepend(finding.Verdict.Rule.Name).Except(options.Accept);

    private bool IsUnacceptedError(RequestFinding finding) => finding.Verdict.IsError && UnacceptedRulesOf(finding).Any();

    // The simulator gives the workers an hour to complete what a failed call has left. Here they are held.
    private bool MayBeRepairedByWorker(RequestFinding finding) =>
        Worker is not null && finding is { Verdict.NeedsTime: true, Trial.Kind: CallFailureTrial };

    private string WorkerObstacle(RequestFinding finding) =>
        $"A failed call leaves wrong rows, but workers such as {Worker} are held during the trials, and one may repair them later. "
        + $"If none does, add \"{finding.Verdict.Rule.Name}\" to the option FailOn, and otherwise to Accept.";

    private IEnumerable<string> Lines() =>
    [
        .. Findings.OrderBy(finding => !Fails(finding)).DistinctBy(static finding => finding.Verdict.Cause).SelectMany(LinesOf),
        .. RouteCoverage.Merge(Coverage).SelectMany(LinesOf),
        .. Notes,
        .. Coverage is [] ? [] : new[] { OnlySimulated },
    ];

    private IEnumerable<string> LinesOf(RequestFinding finding)
    {
        RequestVerdict verdict = finding.Verdict;
        bool isAccepted = !UnacceptedRulesOf(finding).Any();
        if (isAccepted || (verdict.IsMinor && !Fails(finding)))
        {
            return [$"{(isAccepted ? "accepted" : "minor")}: {verdict.Title}"];
        }

        string[] basis = verdict.IsError ? [verdict.Basis.ToString()] : [];
        IEnumerable<string> explanation = verdict.Explanation.Split('\n').SkipWhile(line => line == verdict.Values);
        string[] details = [verdict.Values, .. finding.Story().Lines(), .. explanation, .. basis, .. verdict.Advice];
        return [$"{(verdict.IsError ? "error" : "warning")}: {verdict.Title}", .. details.Select(static line => $"  {line}"), string.Empty];
    }
}
