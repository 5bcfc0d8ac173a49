using SimGraph.Hosting.Model.Coverage;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Reports;
using SimGraph.Soak.Commands.Arguments;
using SimGraph.Soak.Rendering;
using SimGraph.Soak.Results;
using SimGraph.Soak.Scenarios;

namespace SimGraph.Soak.Commands.Campaigns;

/// <summary>What a command does around its campaign, whatever the cases are: baseline, reports of failures, and result files.</summary>
internal sealed class CampaignSession(ResultFiles files, BaselineFile baseline, ReportOptions reporting, Terminal terminal)
{
    public bool IsVerbose => reporting.IsVerbose;

    /// <summary>That of the concluded campaign.</summary>
    public int ExitCode { get; private set; }

    // A failure of the harness says nothing about the system.
    public ExplorerOptions WithBaseline(IScenario scenario, ExplorerOptions options) =>
        baseline is { Baseline.IsEmpty: true, Updates: false } ? options
            : options with { Accepts = found => found.Class != ViolationClass.Harness && IsAccepted(Finding.Of(found, scenario.Name)) };

    /// <summary>Explains the failures of a campaign that has ended, and writes the result files.</summary>
    public void Conclude(MixReport found, ExplorerOptions options)
    {
        Finding[] known = [.. found.Reports.SelectMany(KnownFindingsOf)];
        var mix = new MixReport([.. found.Parts.Select(part => (part.Scenario, WithoutAcceptedRaces(part.Report)))]);
        int accepted = known.Length - mix.Reports.Sum(static report => report.Races.Count);
        ExitCode = mix.Decisive.ExitCode;
        files.Publish(RunSummary.Option, RunSummary.Of(mix, options).ToJson);

        // Shrinking takes a while, and a second Ctrl-C ends the process at once, so the files first get the findings without stories.
        FailureReports ReportsOf(IScenario scenario) => new(scenario, options.Profile, reporting, terminal) { Jobs = options.Jobs };
        if (mix.Decisive.Violations is not [])
        {
            files.Publish(ResultsOf(mix, (scenario, report) => ReportsOf(scenario).WithoutStories(report), accepted));
        }

        files.Publish(ResultsOf(mix, (scenario, report) => ReportsOf(scenario).Write(report), accepted));
        foreach (CampaignReport report in mix.Reports)
        {
            RaceView.Write(report, IsVerbose, terminal);
        }

        baseline.Update(known, terminal.Out);
        string[] subjects = [Finding.AnySubject, .. mix.Parts.Select(static part => part.Scenario.Name)];
        IEnumerable<BaselineLine> unused = baseline.Baseline.Unused(known, usedTables: [])
            .Where(line => line.Suite == Finding.Simulation && subjects.Contains(line.Subject));
        baseline.Baseline.DescribeUnused(unused).ForEach(terminal.Out.WriteLine);
    }

    private static IEnumerable<Finding> KnownFindingsOf(CampaignReport report) => report.Accepted
        .Select(group => Finding.Of(group.First, report.Scenario)).Concat(report.Races.Select(static seen => Finding.Of(seen.Race)));

    private CampaignReport WithoutAcceptedRaces(CampaignReport report) =>
        report with { Races = [.. report.Races.Where(seen => !IsAccepted(Finding.Of(seen.Race)))] };

    private bool IsAccepted(Finding finding) => baseline.Updates || baseline.Baseline.Accepts(finding);

    private static SearchResults ResultsOf(MixReport mix, Func<IScenario, CampaignReport, IReadOnlyList<Finding>> failuresOf, int accepted)
    {
        List<ResultRow> rows = [];
        List<Finding> findings = [];
        foreach ((IScenario scenario, CampaignReport report) in mix.Parts)
        {
            IReadOnlyList<Finding> failures = failuresOf(scenario, report);
            rows.Add(RowOf(report, failures, mix.IsInconclusive(report) ? report.Shortcoming : null));
            findings.AddRange(failures.Concat(RacesOf(report)).Select(new ScenarioSources(scenario).Locate));
        }

        string[] gaps = [.. mix.Reports.SelectMany(static report => RunGaps.Sentences(report.Counters)).Distinct()];
        var elapsed = new TimeSpan(mix.Reports.Sum(static report => report.WallTime.Ticks));
        return new SearchResults([.. rows, .. gaps.Select(ResultRow.OfGap)], elapsed)
        {
            Gaps = gaps,
            Findings = findings,
            Accepted = accepted,
            Shortcoming = mix.Decisive.Interrupted ? "interrupted" : mix.Shortcoming,
            Summary = [.. mix.Reports.SelectMany(SentencesOf)],
        };
    }

    private static IEnumerable<Finding> RacesOf(CampaignReport report) => report.Races.Select(static seen => Finding.Of(seen.Race) with
    {
        Heading = $"warning: {seen.Race.Machine} has a data race on {seen.Race.Subject}",
        Story = [.. seen.Race.Lines(), $"First in {seen.First.Describe()}."],
    });

    private static IEnumerable<string> SentencesOf(CampaignReport report)
    {
        string runs = $"{report.Scenario}, profile {report.Profile}: {Quantity.Count(report.Runs + report.Sweeps, "run")}.";
        string[] missed = report.RequiredProbesMissed.Count == 0 ? []
            : [$"Not checked, because no run reached them: {string.Join(", ", report.RequiredProbesMissed)}."];
        return [runs, .. report.Schedules?.Sentences() ?? [], .. ExerciseText.Sentences(report.CountersAndFaults()), .. missed];
    }

    private static ResultRow RowOf(CampaignReport report, IReadOnlyList<Finding> failures, string? shortcoming)
    {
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
