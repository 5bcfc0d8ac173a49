using System.Globalization;
using System.Text;
using SimGraph.Hosting.Failures;
using SimGraph.Hosting.Running;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Trace;
using SimGraph.Soak.Rendering;

namespace SimGraph.Soak.Commands;

/// <summary>Shrinks one failure and prints the result.</summary>
internal sealed class Shrink(FailingTarget target, ShrinkOptions options, Terminal terminal)
{
    /// <summary>The maximum number of events kept to explain the failure. A shrunk run has a few thousand.</summary>
    private const int EventsMax = 2_000_000;

    /// <summary>The events of the shrunk run, after <see cref="Run"/>.</summary>
    public List<TraceRecord> Events { get; } = [];

    public int Run(string artifactFolder, string? testFile, string? summaryFile)
    {
        terminal.Out.WriteLine(string.Create(CultureInfo.InvariantCulture, $"{target.Scenario.Name}, profile {target.Profile}, seed "
            + $"{target.Case.Seed}: for {Quantity.Time(options.Time)} at most, {options.Jobs} at a time"));
        if (testFile is not null && target.Case.Plan is HostedPlan plan && !HostedTest.Supports(plan))
        {
            throw new UsageException("--test: the system of this run was read from no Compose file, so a test cannot load it");
        }

        using FileStream? test = Parsing.Create("--test", testFile);
        using FileStream? summary = Parsing.Create("--summary", summaryFile);
        ShrinkReport report = Search();
        RunArtifact artifact = Record(report.Smallest);
        if (artifact.Violation is null && target.Scenario is HostedScenario { Warm: not null } hosted)
        {
            terminal.Out.WriteLine("The result fails only in a warm process, so the search starts again with new processes.");
            hosted.Warm = null;
            report = Search();
            artifact = Record(report.Smallest);
        }

        string path = (artifact with { Variant = "shrunk" }).Save(artifactFolder);
        ShrinkView.Write(report, target.Case, CausalSlice.Of(Events, TraceKind.Violation), terminal);
        ViolationView.Line(terminal, "artifact", path);
        ViolationView.Line(terminal, "reproduce", ReproduceCommand.For(path, target.Scenario));
        if (summary is not null)
        {
            ShrinkSummary.Of(report).Write(summary);
        }

        if (test is not null)
        {
            test.Write(Encoding.UTF8.GetBytes(TestOf(report, Path.GetFullPath(testFile!))));
            ViolationView.Line(terminal, "test", testFile!);
        }

        // An interrupted search still saves its partial result.
        return terminal.Interrupted.IsCancellationRequested ? ExitCodes.Interrupted : ExitCodes.Held;
    }

    private ShrinkReport Search()
    {
        using var progress = new SearchProgress(terminal);
        void Show(ScenarioOutcome outcome, long faults, long candidates, long accepted) => progress.Show(
            $"{Quantity.Count(candidates)} tried, {Quantity.Count(accepted)} kept; it fails after {Quantity.Count(outcome.Result.Steps)} "
                + $"steps, {ShrinkView.Faults(faults)}");
        ShrinkReport? report = target.Scenario is HostedScenario hosted
            ? new HostedShrinker(hosted, target.Case, options) { Progress = Show }.Run(terminal.Interrupted)
            : new Shrinker(target.Scenario, target.Case, options)
            {
                Progress = (outcome, candidates, accepted) => Show(outcome, ShrinkSummary.FaultsOf(outcome), candidates, accepted),
            }.Run(terminal.Interrupted);
        return report ?? throw (terminal.Interrupted.IsCancellationRequested
            ? new OperationCanceledException(terminal.Interrupted)
            : new UsageException("that run does not fail in this build; nothing to shrink"));
    }

    private RunArtifact Record(FailingCase smallest)
    {
        Events.Clear();
        var request = new ScenarioRequest
        {
            Seed = target.Case.Seed,
            Profile = target.Profile,
            TraceListener = happened =>
            {
                if (Events.Count < EventsMax)
                {
                    Events.Add(happened);
                }
            },
        };
        return RunRecorder.Record(target.Scenario, smallest, request);
    }

    private string TestOf(ShrinkReport report, string file) => target.Scenario is HostedScenario
        ? new HostedTest(report.Smallest, Path.GetDirectoryName(file)!).Write(report.Last.Result.Violation!, ClassNameOf(file))
        : RegressionTest.Write(target.Scenario, report.Smallest, report.Last.Result.Violation!, ClassNameOf(file));

    /// <summary>The file's name as an identifier.</summary>
    private static string ClassNameOf(string file)
    {
        var name = new StringBuilder();
        foreach (char character in Path.GetFileNameWithoutExtension(file))
        {
            name.Append(char.IsAsciiLetterOrDigit(character) ? character : '_');
        }

        return name.Length == 0 || char.IsAsciiDigit(name[0]) ? $"Failure{name}" : name.ToString();
    }
}
