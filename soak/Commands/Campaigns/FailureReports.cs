// With --keep-going, the first 3 kinds of violations are shrunk, the first 10 get "What happened" and a page, and the first
// 20 are printed.

using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Processes;
using SimGraph.Simulation.Reports;
using SimGraph.Soak.Commands.Arguments;
using SimGraph.Soak.Rendering;
using SimGraph.Soak.Results;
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
        ViolationGroup[] failures = [.. report.Violations.Select(Prepare)];
        var written = new List<Finding>();
        using var abort = new CancellationTokenSource();
        using CancellationTokenRegistration grace = terminal.Interrupted.Register(() => abort.CancelAfter(InterruptGrace));
        foreach ((int index, ViolationGroup failure) in failures.Take(ReportsMax).Index())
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
            if (getsStory && terminal.IsInteractive && analysis.CanShrink(failure))
            {
                terminal.Console.MarkupLine($"[grey]Shrinking for {Quantity.Time(options.ShrinkTime)}. Ctrl-C ends it early.[/]");
            }

            terminal.Out.Flush();
            FailureReport shown = getsStory ? analysis.Show(failure) : analysis.ShowViolation(failure);
            Write(failure, shown);
            written.Add(shown.ToFinding() with { Subject = scenario.Name });
        }

        if (failures.Length > ReportsMax)
        {
            terminal.Out.WriteLine($"and {failures.Length - ReportsMax} more kinds");
        }

        return [.. written, .. failures.Skip(ReportsMax).Select(WithoutStory)];
    }

    /// <summary>Returns the findings at once, and prints nothing.</summary>
    public IReadOnlyList<Finding> WithoutStories(CampaignReport report) =>
        [.. report.Violations.Select(Prepare).Select(WithoutStory)];

    private ViolationGroup Prepare(ViolationGroup group)
    {
        RunCommands commands = group switch
        {
            { First.Name: ProcessComparison.ViolationName } => new(ReproduceCommand.ForComparison(scenario, profile, group.FirstSeed)),
            { Case.IsPlain: true } => RunCommands.OfTool(ReproduceCommand.For(scenario, profile, group.FirstSeed)),
            { ArtifactPath: { } path } => RunCommands.OfTool(ReproduceCommand.For(path, scenario)),
            _ when Variant.OfSweep(group.Case) is { } sweep =>
                RunCommands.OfTool(ReproduceCommand.ForVariant(scenario, profile, group.FirstSeed, sweep.ToString())),
            _ => new RunCommands(string.Empty),
        };
        ViolationGroup found = group.ForReport(commands, Path.ChangeExtension(group.ArtifactPath, extension: null));

        // Only the recording has the picks of a strategy.
        return group.Case.Choices is null ? found
            : group.ArtifactPath is { } recording ? found with { Schedule = RunArtifact.Load(recording) }
            : found with { CanRunAgain = false };
    }

    private Finding WithoutStory(ViolationGroup found) => Finding.Of(found.First, scenario.Name) with { Command = found.Commands.Repeat };

    private void Write(ViolationGroup failure, FailureReport shown)
    {
        string more = failure.Runs > 1 ? $", and {Quantity.Count(failure.Runs - 1)} more" : string.Empty;
        shown = shown.With("found by", failure.Case.Describe() + more)
            .With("recording", failure.ArtifactPath ?? $"none: {failure.ArtifactProblem}");
        if (options.IsVerbose && scenario is IPlannedScenario && failure is { IsRepeatable: true, Schedule: null }
            && (shown.Recording ?? failure.ArtifactPath) is { } recording)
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
