using System.Globalization;
using SimGraph.Rules.Coverage;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Suites;
using SimGraph.Simulation.Trace.Messages;
using SimGraph.Soak.Nightly.State;
using SimGraph.Soak.Rendering;
using SimGraph.Soak.Results;

namespace SimGraph.Soak.Nightly.Reports;

/// <summary>The result of a session, with the sentences that all formats share. It needs no database.</summary>
internal sealed record SoakReport(SessionResults Results, SessionPrograms Programs, SoakOptions Options)
{
    /// <summary>Of all sessions, new ones first and accepted ones last.</summary>
    public IReadOnlyList<SoakFailure> Failures { get; } =
    [
        .. from failure in Results.Failures
           orderby failure.Occurred && Options.Accepted.Includes(failure), failure.Status,
               StoredTestRun.Of(failure)?.Basis is { IsWitnessed: false }, failure.Class
           select failure,
    ];

    public IReadOnlyList<ScenarioTotals> Totals => Results.Totals;

    /// <summary>Why the session has ended early, and what to do; null if it is complete.</summary>
    public string? Unfinished { get; init; }

    /// <summary>The failures that make the session fail.</summary>
    public IEnumerable<SoakFailure> Reasons => Failures.Where(Options.IsFailedBy);

    /// <summary>The failures of this session that the baseline accepts.</summary>
    public IEnumerable<SoakFailure> Accepted => Failures.Where(IsAccepted);

    /// <summary>Why the absence of failures proves nothing; null if it does.</summary>
    public string? Shortcoming => this switch
    {
        { Results.Canary.IsFound: false } => "Invalid: the checks did not find a planted defect",
        { Unfinished: { } reason } => $"Incomplete: {reason}",
        { Failure: not null } => "Incomplete",
        _ when Totals.Sum(static total => total.Runs) == 0 => "Invalid: no run was completed",
        { Results.UnmetPremises: { } unmet } when !Reasons.Any() => $"Inconclusive: {unmet}",
        _ when !Reasons.Any() && Results.ProbeGaps.Where(IsOverdue).Select(Describe).ToArray() is [_, ..] gaps =>
            $"Inconclusive: required, and never hit: {string.Join("; ", gaps)}. These situations were not tested",
        _ => null,
    };

    /// <summary>The sentences about requests, faults and warnings.</summary>
    public IReadOnlyList<string> Exercised { get; init; } = [];

    /// <summary>The routes that the session has swept.</summary>
    public IReadOnlyList<RouteCoverage> Routes { get; init; } = [];

    /// <summary>What this process has found in tests. Unlike the state, they have rules, source lines and warnings.</summary>
    public IReadOnlyList<Finding> TestFindings { get; init; } = [];

    public IReadOnlyList<IScenario> Scenarios => Programs.Scenarios;

    public string Verdict => Reasons.Any() ? "Failed" : Shortcoming ?? Gaps.Verdict;

    public IEnumerable<string> Summary =>
    [
        .. Failure is null ? [] : new[] { $"Inconclusive: {Failure.Reason}." },
        $"{Quantity.Count(Totals.Sum(static total => total.Runs), "run")}, "
            + (Totals.Sum(static total => total.VirtualTime.Ticks) is > 0 and long ticks
                ? $"{Quantity.Time(new TimeSpan(ticks))} of virtual time, " : string.Empty)
            + $"commit {Options.Revision}, build {Programs.Build.Id}. "
            + $"Failures: {Count(FailureStatus.New)} new, {Count(FailureStatus.Known)} known, "
            + $"{Count(FailureStatus.Unseen)} not seen this time, {Count(FailureStatus.Fixed)} fixed.",
        .. Accepted.Any() ? new[] { $"The baseline accepts {Accepted.Count()} of them. Their runs end at the failure." } : [],
        .. Options.Accepted.DescribeUnused(Failures, Totals.Select(static total => total.Scenario)),
        .. Unfinished is null || Verdict == $"Incomplete: {Unfinished}" ? [] : new[] { $"Incomplete: {Unfinished}." },
        .. Options.Suites.Select(static choice => choice.Suite).Distinct().Where(HasRun).Select(SummaryOf),
        .. Gaps.Sentences(),
        .. Exercised,
        .. Results.Canary is { } canary ? new[] { canary.Description } : [],
    ];

    private CommandFailure? Failure { get; init; }

    private SessionGaps Gaps => new(
        Totals, [.. Options.OmittedSuites, .. Scenarios.Where(Options.Explores).Select(static one => one.Name)], [.. ChosenTests])
    {
        Probes = [.. Results.ProbeGaps.Where(gap => !IsOverdue(gap))],
    };

    private IEnumerable<(string Suite, string Test)> ChosenTests =>
        from program in Programs.Suites
        from test in program.Tests
        where Options.Suites.Any(choice => choice.Suite == program.Suite && choice.Includes(test))
        select (program.Suite.Name, test);

    public bool IsAccepted(SoakFailure failure) => failure.Occurred && Options.Accepted.Includes(failure);

    public string TitleOf(SoakFailure failure)
    {
        string status = IsAccepted(failure) ? "Accepted" : failure.Status == FailureStatus.Unseen ? "Not seen" : $"{failure.Status}";
        return $"{status}: {failure.Name} in {failure.Scenario}";
    }

    public static string HistoryOf(SoakFailure failure)
    {
        string since = failure.Status switch
        {
            _ when failure is { Occurred: false, Answer: { } answer } => $"{answer.Text} ",
            FailureStatus.Fixed when failure.CleanCommit is { } commit =>
                $"{Quantity.Count(failure.CleanRuns)} clean runs since, with commit {commit}: fixed there with a confidence of 95 %. ",
            FailureStatus.Fixed => $"{Quantity.Count(failure.CleanRuns)} clean runs since: fixed with a confidence of 95 %. ",
            FailureStatus.Unseen when failure.NeedsAnswer => "Not checked since. ",
            FailureStatus.Unseen => $"{Quantity.Count(failure.CleanRuns)} clean runs since; "
                + $"it needs {Quantity.Count(failure.CleanRunsNeeded)} to count as fixed. ",
            _ => string.Empty,
        };
        string counted = failure.Counted is { } subject ? $" ({subject.Profile}, method {subject.Method})" : string.Empty;
        return string.Create(
            CultureInfo.InvariantCulture,
            $"Occurred in {Quantity.Count(failure.FailedRuns)} of {Quantity.Count(failure.RunsUntilLast, "run")}{counted}, first on "
                + $"{failure.FirstSeen:yyyy-MM-dd} with commit {failure.FirstRevision}. {since}{failure.Diagnosis?.Origin}").TrimEnd();
    }

    /// <summary>The same report for a command that has ended with this failure, if any.</summary>
    public SoakReport After(CommandFailure? failure) => this with { Failure = failure };

    /// <summary>The message, what led to it, and the command that repeats it.</summary>
    public string DetailsOf(SoakFailure failure)
    {
        if (failure.Diagnosis is { NeedsEarlierRuns: true, Events: var withoutCommand })
        {
            return SafeText.Of(withoutCommand);
        }

        var commands = new LocalCommands([.. Programs.Scenarios, .. Programs.Available], Programs.Tests, Options.Assembly);
        string command = commands.Of(failure) ?? $"none: this session does not know the scenario {failure.Scenario}";
        string schedule = failure.Artifact is { } trace && trace.EndsWith(CoyoteTrace.FileEnding, StringComparison.Ordinal)
            && File.Exists(trace)
            ? $"\nOnly the failing schedule: {ReproduceCommand.For(trace)}{ReproduceCommand.AssemblyOption(Options.Assembly)}" : "";

        // The reports of earlier releases begin without a rank.
        string[] headings = [$"error: {failure.Class} ", $"{failure.Class} "];
        if (failure.Diagnosis?.Events is { } report && headings.Any(one => report.StartsWith(one, StringComparison.OrdinalIgnoreCase)))
        {
            return SafeText.Of(commands.Adapt(report, failure, command));
        }

        string events = failure.Diagnosis is { Events.Length: > 0 }
            ? $"What led to it when it was new:\n{failure.Diagnosis.Events}\n\n" : "";
        return SafeText.Of($"{failure.Class}: {failure.Message}\n\n{events}Reproduce: {command}{schedule}");
    }

    private static string Describe(ProbeGap gap) =>
        SafeText.Of($"{string.Join(", ", gap.Probes)} in {Quantity.Count(gap.Seeds, "run")} of {gap.Scenario}");

    // The same threshold as that of a single campaign.
    private bool IsOverdue(ProbeGap gap) => Scenarios.Any(one => one.Name == gap.Scenario && gap.Seeds >= one.RunsForProbes);

    private bool HasRun(TestSuite suite) => Totals.Any(total => total.Scenario == suite.Name);

    private string SummaryOf(TestSuite suite)
    {
        ScenarioTotals[] tests = [.. Totals.Where(total => total.Scenario == suite.Name)];
        return $"{suite.Name}: {Quantity.Count(tests.Sum(static test => test.Runs))} {suite.Runs}, in {tests.Length} of its tests.";
    }

    private int Count(FailureStatus status) => Failures.Count(failure => failure.Status == status);
}
