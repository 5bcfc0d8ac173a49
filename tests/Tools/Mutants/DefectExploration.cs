// Explores without any knowledge of the defect: the default profile and seeds from 1, until the time limit. The findings are read from the
// campaign's summary file. A failure counts only if the unchanged system passes the same seed; otherwise it has another cause.

using System.Collections.Concurrent;
using System.Globalization;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Soak.Database;
using SimGraph.Soak.Processes;
using SimGraph.Soak.Results;

namespace SimGraph.Soak.Tools.Mutants;

/// <summary>Explores a program with a defect in it.</summary>
internal sealed class DefectExploration(Workspace workspace, MutantsOptions options)
{
    private const int SeedsPerCampaign = 1_000_000;

    /// <summary>The extra time for a run that is in progress when the time limit expires.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromMinutes(10);

    /// <summary>Caches whether the unchanged system passes a seed. The same few seeds find most defects.</summary>
    private readonly ConcurrentDictionary<(string Scenario, ulong Seed, string? Sweep), bool> _passes = new();

    public Task<DefectOutcome> ExploreAsync(PlantedDefect defect, string program, Action<string> onStage, CancellationToken cancellation) =>
        ExploreAsync(defect, program, firstSeed: 1, onStage, cancellation);

    /// <summary>Explores the program in the configured number of campaigns.</summary>
    public async Task<CampaignTally> RepeatAsync(
        PlantedDefect defect, string program, Action<string> onStage, CancellationToken cancellation)
    {
        var outcomes = new List<DefectOutcome>();
        for (long campaign = 0; campaign < options.Campaigns; campaign++)
        {
            string place = Text($"campaign {campaign + 1}");
            outcomes.Add(
                await ExploreAsync(defect, program, 1 + (campaign * SeedsPerCampaign), stage => onStage($"{place} {stage}"), cancellation));
        }

        return new CampaignTally(outcomes);
    }

    /// <summary>Whether the same seed produces the same violation in the given program.</summary>
    public async Task<bool> ShowsAgainAsync(DefectOutcome found, string program, CancellationToken cancellation)
    {
        RunSummaryViolation shown = found.Shown!;
        (RunSummary? summary, _) = await RunAsync(program, found.Defect, found.Scenario!, OneRun(shown), Grace, cancellation);
        return summary is { Violations: [var again, ..] } && again.Class == shown.Class && again.Name == shown.Name;
    }

    /// <summary>Shrinks the failed run; returns null if it has no plan to shrink.</summary>
    public async Task<ShrinkSummary?> ShrinkAsync(DefectOutcome found, string program, TimeSpan time, CancellationToken cancellation)
    {
        if (found.Shown?.Artifact is not { } artifact)
        {
            return null;
        }

        string path = Path.Combine(workspace.Folder, $"{found.Defect.Patch}-shrunk.json");
        string[] arguments =
        [
            "shrink", artifact, "--time", Text($"{time.TotalMilliseconds:0}ms"), "--jobs", Text($"{options.Jobs}"),
            "--artifacts", ArtifactsOf(found.Defect), "--summary", path,
        ];
        ChildResult child = await workspace.RunProgramAsync(program, arguments, time + Grace, cancellation);
        return child.Succeeded ? ShrinkSummary.TryRead(path) : null;
    }

    private async Task<DefectOutcome> ExploreAsync(
        PlantedDefect defect, string program, long firstSeed, Action<string> onStage, CancellationToken cancellation)
    {
        var outcome = new DefectOutcome { Defect = defect, Verdict = DefectVerdict.Survived };
        foreach (string scenario in defect.Scenarios)
        {
            TimeSpan time = options.Time / defect.Scenarios.Count;
            onStage($"explores {scenario}");
            string[] limits = ["--from", Text($"{firstSeed}"), "--cpu-time", Text($"{time.TotalMilliseconds:0}ms"), "--jobs", "1"];
            (RunSummary? summary, ChildResult child) = await RunAsync(program, defect, scenario, limits, time + Grace, cancellation);
            outcome = outcome with { Scenario = scenario };
            if (child.TimedOut)
            {
                // A run that never ends reports nothing, so the defect counts as survived.
                return outcome with { WallTime = outcome.WallTime + time + Grace };
            }

            if (summary is null || summary.Interrupted)
            {
                return DefectOutcome.NotTried(defect, $"the exploration ended with exit code {child.ExitCode}: {child.Explanation}");
            }

            outcome = outcome with
            {
                Runs = outcome.Runs + summary.Runs,
                WallTime = outcome.WallTime + TimeSpan.FromSeconds(summary.WallSeconds),
                CpuTime = outcome.CpuTime + TimeSpan.FromSeconds(summary.CpuSeconds),
            };
            if (summary.Violations is [RunSummaryViolation first, ..])
            {
                return await JudgeAsync(outcome, first, onStage, cancellation);
            }
        }

        return outcome;
    }

    private string ArtifactsOf(PlantedDefect defect) => Path.Combine(workspace.Folder, "artifacts", defect.Patch);

    private static string[] OneRun(RunSummaryViolation shown) =>
        ["--from", Text($"{shown.Seed}"), "--seeds", "1", "--jobs", "1", .. shown.Sweep is { } sweep ? ["--variant", sweep] : (string[])[]];

    private async Task<DefectOutcome> JudgeAsync(
        DefectOutcome outcome, RunSummaryViolation violation, Action<string> onStage, CancellationToken cancellation)
    {
        if (violation.Class == ViolationClass.Harness)
        {
            return outcome with
            {
                Verdict = DefectVerdict.NotTried,
                Problem = Text($"the harness itself failed at seed {violation.Seed}: {violation.Name}"),
            };
        }

        onStage(Text($"compares seed {violation.Seed} with the unchanged system"));
        if (!_passes.TryGetValue((outcome.Scenario!, violation.Seed, violation.Sweep), out bool passes))
        {
            (RunSummary? summary, _) = await RunAsync(
                workspace.Unchanged, outcome.Defect, outcome.Scenario!, OneRun(violation), Grace, cancellation);
            _passes[(outcome.Scenario!, violation.Seed, violation.Sweep)] = passes = summary is { ExitCode: ExitCodes.Held, Runs: 1 };
        }

        return passes
            ? outcome with { Verdict = DefectVerdict.Found, Shown = violation }
            : outcome with
            {
                Verdict = DefectVerdict.NotTried,
                Problem = Text($"the unchanged system does not pass seed {violation.Seed} either: {violation.Name} proves nothing"),
            };
    }

    private async Task<(RunSummary? Summary, ChildResult Child)> RunAsync(
        string program, PlantedDefect defect, string scenario, string[] limits, TimeSpan timeout, CancellationToken cancellation)
    {
        string path = Path.Combine(
            workspace.Folder, $"{defect.Patch}-{scenario}{(program == workspace.Unchanged ? "-unchanged" : string.Empty)}.json");

        // If the child writes no summary, the previous child's must not be read instead.
        File.Delete(path);
        string[] arguments =
            ["run", "--scenario", scenario, "--profile", Profiles.Swarm, .. limits, "--artifacts", ArtifactsOf(defect), "--summary", path];
        ChildResult child = await workspace.RunProgramAsync(program, arguments, timeout, cancellation);
        return (RunSummary.TryRead(path), child);
    }

    private static string Text(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);
}
