// With --keep-going, the first 3 kinds of violations are shrunk, the first 10 get "What happened" and a page, and the first
// 20 are printed.

using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Reports;
using SimGraph.Soak.Commands.Arguments;
using SimGraph.Soak.Rendering;
using Spectre.Console;

namespace SimGraph.Soak.Commands.Campaigns;

/// <summary>Analyzes and prints the failures of one search. The later kinds get less work, so that the total time is bounded.</summary>
internal sealed class FailureReports(IScenario scenario, string profile, ReportOptions options, Terminal terminal)
{
    private const int ShrunkMax = 3;
    private const int StoriesMax = 10;
    private const int ReportsMax = 20;

    /// <summary>After Ctrl-C, the runs that collect events have this much time in all.</summary>
    private static readonly TimeSpan InterruptGrace = TimeSpan.FromSeconds(10);

    public int Jobs { get; init; } = Environment.ProcessorCount;

    /// <summary>Returns the findings, also those that were too many to print.</summary>
    public IReadOnlyList<Finding> Write(CampaignReport report)
    {
        ReportedFailure[] failures = [.. report.Violations.Select(group => ReportedFailure.Of(group, scenario, profile))];
        var written = new List<Finding>();
        using var abort = new CancellationTokenSource();
        using CancellationTokenRegistration grace = terminal.Interrupted.Register(() => abort.CancelAfter(InterruptGrace));
        foreach ((int index, ReportedFailure failure) in failures.Take(ReportsMax).Index())
        {
            var analysis = new FailureAnalysis(scenario, profile, path => RunCommands.OfTool(ReproduceCommand.For(path, scenario)))
            {
                ShrinkTime = index < ShrunkMax ? options.ShrinkTime : TimeSpan.Zero,
                Jobs = Jobs,
                StopShrinking = terminal.Interrupted,
                Abort = abort.Token,
            };
            bool getsStory = index < StoriesMax && !options.IsVerdictOnly && !abort.IsCancellationRequested;
            terminal.Out.WriteLine();
            if (getsStory && terminal.IsInteractive && analysis.CanShrink(failure.Found))
            {
                terminal.Console.MarkupLine($"[grey]Shrinking for {Quantity.Time(options.ShrinkTime)}. Ctrl-C ends it early.[/]");
            }

            terminal.Out.Flush();
            ShownFailure shown = getsStory ? analysis.Show(failure.Found) : analysis.ShowViolation(failure.Found);
            Write(failure, shown);
            written.Add(shown.ToReport().ToFinding() with { Subject = scenario.Name });
        }

        if (failures.Length > ReportsMax)
        {
            terminal.Out.WriteLine($"and {failures.Length - ReportsMax} more kinds");
        }

        return [.. written, .. failures.Skip(ReportsMax).Select(rest => WithoutStory(rest.Found))];
    }

    /// <summary>Returns the findings at once, and prints nothing.</summary>
    public IReadOnlyList<Finding> WithoutStories(CampaignReport report) =>
        [.. report.Violations.Select(group => WithoutStory(ReportedFailure.Of(group, scenario, profile).Found))];

    private Finding WithoutStory(FoundFailure found) => Finding.Of(found.Violation, scenario.Name) with { Command = found.Commands.Repeat };

    private void Write(ReportedFailure failure, ShownFailure shown)
    {
        shown = shown.With("found by", failure.FoundBy).With("recording", failure.Artifact ?? $"none: {failure.ArtifactProblem}");
        if (options.IsVerbose && scenario is IPlannedScenario && failure.Found is { IsRepeatable: true, Schedule: null }
            && (shown.Recording ?? failure.Artifact) is { } recording)
        {
            shown = shown.With("shrink", ReproduceCommand.Shrink(recording, scenario));
        }

        ReportView.Write(shown, terminal);
        if (options.IsVerbose)
        {
            ReportView.WriteDetails(shown, shown.Outcome?.Options ?? failure.Options, terminal);
        }
        else if (shown.Run.Events.Count == 0)
        {
            ReportView.WriteOutput(shown, terminal);
        }
    }
}
