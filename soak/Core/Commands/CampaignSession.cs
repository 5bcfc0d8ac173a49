using SimGraph.Hosting.Model.Coverage;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Reports;
using SimGraph.Soak.Rendering;
using SimGraph.Soak.Results;
using SimGraph.Soak.Scenarios;

namespace SimGraph.Soak.Commands;

/// <summary>What a command does around its campaigns, whatever their cases are: baseline, reports of failures, and result files.</summary>
internal sealed class CampaignSession(ResultFiles files, BaselineFile baseline, ReportOptions reporting, Terminal terminal)
{
    private SearchResults _results = new([], TimeSpan.Zero);
    private CampaignReport? _decisive;

    public bool IsVerbose => reporting.IsVerbose;

    /// <summary>The exit code and the summary are those of the first campaign with a violation, or else of the last one.</summary>
    public int ExitCode => _decisive!.ExitCode;

    /// <param name="scenario">The scenario.</param>
    /// <param name="options">The limits.</param>
    /// <param name="explore">Runs the campaign, and prints its figures.</param>
    public CampaignReport Run(IScenario scenario, ExplorerOptions options, Func<ExplorerOptions, CampaignReport> explore)
    {
        Finding FindingOf(Violation found) => Finding.Of(found, scenario.Name);

        // A failure of the harness says nothing about the system.
        bool Accepts(Violation found) => found.Class != ViolationClass.Harness && IsAccepted(FindingOf(found));

        CampaignReport report = explore(baseline is { Baseline.IsEmpty: true, Updates: false } ? options
            : options with { Accepts = Accepts });
        Finding[] known =
            [.. report.Accepted.Select(group => FindingOf(group.First)), .. report.Races.Select(static seen => Finding.Of(seen.Race))];
        report = report with { Races = [.. report.Races.Where(seen => !IsAccepted(Finding.Of(seen.Race)))] };
        if (_decisive is not { Violations.Count: > 0 })
        {
            _decisive = report;
            files.Publish(RunSummary.Option, RunSummary.Of(report, options).ToJson);
        }

        // Shrinking takes a while, and a second Ctrl-C ends the process at once, so the files first get the findings without stories.
        int accepted = known.Length - report.Races.Count;
        var reports = new FailureReports(scenario, options.Profile, reporting, terminal) { Jobs = options.Jobs };
        if (report.Violations.Count > 0)
        {
            files.Publish(ResultsWith(scenario, report, reports.WithoutStories(report), accepted));
        }

        _results = ResultsWith(scenario, report, reports.Write(report), accepted);
        files.Publish(_results);
        RaceView.Write(report, IsVerbose, terminal);
        baseline.Update(known, terminal.Out);
        IEnumerable<BaselineLine> unused = baseline.Baseline.Unused(known, usedTables: [])
            .Where(line => line.Suite == Finding.Simulation && (line.Subject == scenario.Name || line.Subject == Finding.AnySubject));
        baseline.Baseline.DescribeUnused(unused).ForEach(terminal.Out.WriteLine);
        return report;
    }

    private bool IsAccepted(Finding finding) => baseline.Updates || baseline.Baseline.Accepts(finding);

    private SearchResults ResultsWith(IScenario scenario, CampaignReport report, IReadOnlyList<Finding> failures, int accepted)
    {
        IEnumerable<Finding> races = report.Races.Select(static seen => Finding.Of(seen.Race) with
        {
            Heading = $"warning: {seen.Race.Machine} has a data race on {seen.Race.Subject}",
            Story = [.. seen.Race.Lines(), $"First in {seen.First.Describe()}."],
        });
        string runs = $"{report.Scenario}, profile {report.Profile}: {Quantity.Count(report.Runs + report.Sweeps, "run")}.";
        string[] missed = report.RequiredProbesMissed.Count == 0 ? []
            : [$"Not checked, because no run reached them: {string.Join(", ", report.RequiredProbesMissed)}."];
        IEnumerable<string> schedules = report.Schedules?.Sentences() ?? [];
        string[] gaps = [.. RunGaps.Sentences(report.Counters).Except(_results.Gaps)];

        // An earlier campaign that was too short for a conclusion no longer decides the result.
        IEnumerable<ResultRow> earlier = _results.Rows.Select(row => ReferenceEquals(report, _decisive) ? row with { Failures = [] } : row);
        ResultRow[] rows = [.. earlier, RowOf(report, failures), .. gaps.Select(ResultRow.OfGap)];
        return new SearchResults(rows, _results.Elapsed + report.WallTime)
        {
            Gaps = [.. _results.Gaps, .. gaps],
            Findings = [.. _results.Findings, .. failures.Concat(races).Select(new ScenarioSources(scenario).Locate)],
            Accepted = _results.Accepted + accepted,
            Shortcoming = _decisive!.Interrupted ? "interrupted" : _decisive.Shortcoming,
            Summary = [.. _results.Summary, runs, .. schedules, .. ExerciseText.Sentences(report.CountersAndFaults()), .. missed],
        };
    }

    private ResultRow RowOf(CampaignReport report, IReadOnlyList<Finding> failures)
    {
        string? shortcoming = ReferenceEquals(report, _decisive) && !report.Interrupted ? report.Shortcoming : null;
        return new ResultRow(Finding.Simulation, report.Scenario, report.Profile, report.WallTime)
        {
            Failures = failures is [] && shortcoming is not null ? [new("inconclusive", shortcoming, shortcoming)]
                : [.. failures.Select(ResultRow.Failure.Of)],
            SkipReason = report.Interrupted ? "interrupted" : report.Shortcoming,
            Notes = string.Join('\n', report.Accepted.Select(static group => $"Accepted: {ViolationSignature.Of(group.First)}")
                .Concat(report.Races.SelectMany(static seen => seen.Race.Lines()))
                .Concat(ExerciseText.Sentences(report.CountersAndFaults()))),
        };
    }
}
