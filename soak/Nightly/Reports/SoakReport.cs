using System.Globalization;
using SimGraph.Hosting.Model.Coverage;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Trace.Messages;
using SimGraph.Soak.Nightly.State;
using SimGraph.Soak.Rendering;
using SimGraph.Soak.Results;
using SimGraph.Soak.Tools.Coyote;

namespace SimGraph.Soak.Nightly.Reports;

/// <summary>The result of a session, with the sentences that all formats share. It needs no database once it exists.</summary>
internal sealed class SoakReport(SoakHistory history, IReadOnlyList<IScenario> scenarios, SoakOptions options, bool isComplete)
{
    /// <summary>Of all sessions, new ones first.</summary>
    public IReadOnlyList<SoakFailure> Failures { get; } =
        [.. history.Failures().OrderBy(static failure => failure.Status).ThenBy(static failure => failure.Class)];

    public IReadOnlyList<ScenarioTotals> Totals { get; } = history.Scenarios();

    public List<SessionTotals> Sessions { get; } = history.Sessions();

    public ILookup<string, string> ProbesMissed { get; } = history.ProbesMissed();

    /// <summary>The failures that make the session fail.</summary>
    public IEnumerable<SoakFailure> Reasons =>
        Failures.Where(failure => options.IsChange ? failure.Status == FailureStatus.New : failure.Occurred);

    /// <summary>Why the absence of failures proves nothing; null if it does.</summary>
    public string? Shortcoming => this switch
    {
        { Canary.IsFound: false } => "Invalid: the checks did not find a planted defect",
        _ when !isComplete => "Incomplete: the same command continues the session",
        { Failure: not null } => "Incomplete",
        _ when Totals.Sum(static total => total.Runs) == 0 => "Invalid: no run was completed",
        { UnmetPremises: { } unmet } when !Reasons.Any() => $"Inconclusive: {unmet}",
        _ => null,
    };

    /// <summary>The sentences about requests, faults and warnings.</summary>
    public IReadOnlyList<string> Exercised { get; init; } = [];

    /// <summary>The routes that the session has swept.</summary>
    public IReadOnlyList<RouteCoverage> Routes { get; init; } = [];

    /// <summary>What this process has found in tests. Unlike the state, they have rules, source lines and warnings.</summary>
    public IReadOnlyList<Finding> TestFindings { get; init; } = [];

    public IReadOnlyList<IScenario> Scenarios => scenarios;

    public string Verdict => Reasons.Any() ? "Failed" : Shortcoming ?? "Passed";

    public IEnumerable<string> Summary =>
    [
        .. Failure is null ? [] : new[] { $"Inconclusive: {Failure.Reason}." },
        $"{Quantity.Count(Totals.Sum(static total => total.Runs), "run")}, "
            + (Totals.Sum(static total => total.VirtualTime.Ticks) is > 0 and long ticks
                ? $"{Quantity.Time(new TimeSpan(ticks))} of virtual time, " : string.Empty)
            + $"commit {options.Revision}. Failures: {Count(FailureStatus.New)} new, {Count(FailureStatus.Known)} known, "
            + $"{Count(FailureStatus.Unseen)} not seen this time, {Count(FailureStatus.Fixed)} fixed.",
        .. options.Suites.Select(static choice => choice.Suite).Distinct().Select(SummaryOf),
        .. Exercised,
        .. Canary is null ? [] : new[] { Canary.Description },
    ];

    private string? UnmetPremises { get; } = history.UnmetPremises();

    private CanaryResult? Canary { get; } = history.Canary();

    private CommandFailure? Failure { get; set; }

    public static string TitleOf(SoakFailure failure) =>
        $"{(failure.Status == FailureStatus.Unseen ? "Not seen" : failure.Status)}: {failure.Name} in {failure.Scenario}";

    public static string HistoryOf(SoakFailure failure)
    {
        string since = failure.Status switch
        {
            _ when failure is { Occurred: false, Answer: { } answer } => $"{answer.Text} ",
            FailureStatus.Fixed => $"{Quantity.Count(failure.CleanRuns)} clean runs since: fixed with a confidence of 95 %. ",
            FailureStatus.Unseen when failure.NeedsAnswer => "Not checked since. ",
            FailureStatus.Unseen =>
                $"{Quantity.Count(failure.CleanRuns)} clean runs since; fixed after {Quantity.Count(failure.CleanRunsNeeded)}. ",
            _ => string.Empty,
        };
        string counted = failure.Counted is { } subject ? $" ({subject.Profile}, method {subject.Method})" : string.Empty;
        return string.Create(
            CultureInfo.InvariantCulture,
            $"Occurred in {Quantity.Count(failure.FailedRuns)} of {Quantity.Count(failure.RunsUntilLast, "run")}{counted}, first on "
                + $"{failure.FirstSeen:yyyy-MM-dd} with commit {failure.FirstRevision}. {since}{failure.Diagnosis?.Origin}").TrimEnd();
    }

    /// <summary>The same report for a command that has ended with this failure, if any.</summary>
    public SoakReport After(CommandFailure? failure)
    {
        var copy = (SoakReport)MemberwiseClone();
        copy.Failure = failure;
        return copy;
    }

    /// <summary>The message, what led to it, and the command that repeats it.</summary>
    public string DetailsOf(SoakFailure failure)
    {
        string command = failure.ToCommand(scenarios) ?? $"there is no scenario {failure.Scenario} any more";
        string schedule = failure.Artifact is { } trace && trace.EndsWith(CoyoteTrace.FileEnding, StringComparison.Ordinal)
            ? $"\nOnly the failing schedule: {ReproduceCommand.For(trace)}" : "";

        // The reports of earlier releases begin without a rank.
        string[] headings = [$"error: {failure.Class} ", $"{failure.Class} "];
        if (failure.Diagnosis?.Events is { } report && headings.Any(one => report.StartsWith(one, StringComparison.OrdinalIgnoreCase)))
        {
            // The report is that of the first failing run, whose files may be gone in a later session.
            return SafeText.Of(report.Contains(command, StringComparison.Ordinal) ? report : $"{report}\n  {"latest",-10} {command}");
        }

        string events = failure.Diagnosis is { Events.Length: > 0 }
            ? $"What led to it when it was new:\n{failure.Diagnosis.Events}\n\n" : "";
        return SafeText.Of($"{failure.Class}: {failure.Message}\n\n{events}Reproduce: {command}{schedule}");
    }

    private string SummaryOf(TestSuite suite)
    {
        ScenarioTotals[] tests = [.. Totals.Where(total => total.Scenario == suite.Name)];
        return $"{suite.Name}: {Quantity.Count(tests.Sum(static test => test.Runs))} {suite.Runs}, in {tests.Length} of its tests.";
    }

    private int Count(FailureStatus status) => Failures.Count(failure => failure.Status == status);
}
