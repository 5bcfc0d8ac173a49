using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Suites.Driver.Applications;
using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Driver.Failures;
using SimGraph.Hosting.Suites.Driver.Regressions;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Reports;
using SimGraph.Soak.Rendering;
using SimGraph.Soak.Results;
using SimGraph.Soak.TestSuites;
using SimGraph.Soak.UserScenarios;

namespace SimGraph.Soak.Commands.Failures;

/// <summary>Shrinks one failure for as long as the user wants, and prints the result.</summary>
internal sealed class Shrink(FailingTarget target, ShrinkOptions options, Terminal terminal)
{
    private const string IsTestAlready = "this run is a test already; `simgraph test` checks its repair";
    private const int SecondsOfReportMin = 3;
    private const int SecondsMax = 86_400;

    public bool IsVerbose { get; init; }

    public int Run(string artifactFolder, string? testFile, ResultFiles files)
    {
        terminal.Out.WriteLine($"{RunCapture.TitleOf(target.Scenario, target.Profile, target.Case.Seed)}: "
            + $"for {Quantity.Time(options.Time)} at most, {options.Jobs} at a time");
        if (testFile is not null && target.Case.Plan is TestPlan { Test.Target: null, Faults: [], Http: null })
        {
            throw new UsageException($"--test: {IsTestAlready}");
        }

        if (testFile is not null && target.Scenario is TestScenario)
        {
            throw new UsageException("--test: this scenario is a test already; SIMGRAPH_REPLAY=FILE makes it replay the shrunk run");
        }

        if (testFile is not null && target.Case.Plan is not TestPlan && !RegressionTestFile.Supports(target.Case))
        {
            throw new UsageException("--test: the system of this run was read from no Compose file, so a test cannot load it");
        }

        // An earlier test is source code, which stays until there is a new one.
        Parsing.RequireWritable(("--test", testFile));
        (ShrinkReport report, FailureReport? shown) = Search(artifactFolder);
        if (shown is null && target.Scenario is HostedScenario { Warm: not null } hosted)
        {
            terminal.Out.WriteLine("The result fails only in a warm process, so the search starts again with new processes.");
            hosted.Warm = null;
            (report, shown) = Search(artifactFolder);
        }

        if (shown is null)
        {
            terminal.Out.WriteLine("The smallest run did not fail again, so the scenario is not deterministic.");
            return ExitCodes.Nondeterminism;
        }

        ShrinkView.Write(report, target.Case, terminal);
        files.Publish(RunSummary.Option, ShrinkSummary.Of(report).ToJson);
        if (testFile is not null)
        {
            string test = report.Smallest.Plan is TestPlan plan ? MethodOf(shown, plan)
                : RegressionTestFile.TextOf(target.Scenario, report.Smallest, report.Last.Result.Violation!, testFile);
            OutputFile.Write("--test", testFile, test);
        }

        TestFinding? ofTests = TestRecording.FindingOf(shown, report.Smallest.Plan as TestPlan);
        shown = shown.With("recording", shown.Recording!).WithOrigin(report);
        SuiteView.WriteReplay(testFile is null ? shown : shown.With("test", testFile), ofTests, terminal);
        if (IsVerbose)
        {
            ReportView.WriteDetails(shown, report.Last.Options, terminal);
        }

        // An interrupted search still saves its partial result.
        return terminal.Interrupted.IsCancellationRequested ? ExitCodes.Interrupted : ExitCodes.Held;
    }

    /// <summary>Returns the test of a finding of <c>test --faults</c>, and saves the generated requests that it plays.</summary>
    /// <exception cref="UsageException">The finding has no such test.</exception>
    private string MethodOf(FailureReport shown, TestPlan plan)
    {
        var scenario = (HostedScenario)target.Scenario;
        var quiet = new ScenarioRequest { Seed = TestRun.QuietSeed, Abort = terminal.Interrupted };
        IEnumerable<FailedTrial> others = FailedTrial.Beside(plan, next => scenario.Run(quiet, next, scenario.Warm, print: null));
        TestFinding? finding = TestRecording.FindingOf(shown, plan, others);
        if (finding?.Regression?.Code is null)
        {
            string reason = finding?.Regression is null ? IsTestAlready : RegressionText.ObstaclesOf(finding).First();
            throw new UsageException($"--test: {reason}");
        }

        if (plan.Http?.FileOf(finding.Run.Tests[^1]) is { } played)
        {
            var folder = new RequestFolder($"{Path.ChangeExtension(shown.Recording, null)}-requests");
            finding = finding with { RequestFile = folder.Write(plan.Http.Generated)[played.Name] };
        }

        return $"{RegressionText.SourceOf(finding)}\n";
    }

    private (ShrinkReport Report, FailureReport? Shown) Search(string folder)
    {
        IPlannedScenario scenario = target.Scenario;
        using var progress = new SearchProgress(terminal);
        using var timeLimit = new CancellationTokenSource();
        var analysis = new FailureAnalysis(scenario, target.Profile, path => RunCommands.OfTool(ReproduceCommand.For(path, scenario)))
        {
            ShrinkTime = options.Time,
            Jobs = options.Jobs,
            StopShrinking = terminal.Interrupted,
            StopVariants = timeLimit.Token,
            Progress = (outcome, candidates, accepted) => progress.Show(
                $"{Quantity.Count(candidates)} tried, {Quantity.Count(accepted)} kept; it fails after "
                    + $"{Quantity.Count(outcome.Result.Steps)} steps"),
        };
        ShrinkReport report = analysis.Shrink(target.Case, includesReport: true) ?? throw (terminal.Interrupted.IsCancellationRequested
            ? new OperationCanceledException(terminal.Interrupted)
            : new UsageException("that run does not fail in this build; nothing to shrink"));

        // A hosted search has extra time to start its process, which may leave none.
        double secondsLeft = Math.Clamp((options.Time - report.Elapsed).TotalSeconds, SecondsOfReportMin, SecondsMax);
        timeLimit.CancelAfter(TimeSpan.FromSeconds(secondsLeft));
        string subject = TestResults.Of(report.Last.Result) is { Test: { } failing } ? FindingFiles.NameOf(failing) : scenario.Name;
        string name = RunFileName.Of(subject, report.Last.Result.Violation!);
        return (report, analysis.Record(report.Smallest, Path.Combine(folder, $"{name}-shrunk")));
    }
}
