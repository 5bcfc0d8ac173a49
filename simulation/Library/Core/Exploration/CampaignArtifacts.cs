// The recording of a failure is saved when it is found, so a cancelled job keeps it. The exception is a run whose schedule a strategy has
// chosen: it is recorded when the command ends.

using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Exploration;

/// <summary>
/// Saves the first case of each kind of violation when it is found. After the campaign, it runs the case again with its choices recorded
/// and stacks captured, and replaces the file.
/// </summary>
internal sealed class CampaignArtifacts(IScenario scenario, ExplorerOptions options)
{
    private const int ArtifactsMax = 20;

    private static readonly TimeSpan InterruptGrace = TimeSpan.FromSeconds(5);

    private readonly Dictionary<string, int> _savedByStrategy = new(StringComparer.Ordinal);

    /// <summary>Saves a recording that takes all choices from its seed, and so needs no further run. Returns its path, or null.</summary>
    public string? SaveAtOnce(RunDigest run)
    {
        string strategy = run.Case.Strategy ?? string.Empty;
        if (options.ArtifactFolder is not { } folder || run is not { Outcome: { } outcome, Case.Choices: null }
            || (_savedByStrategy[strategy] = _savedByStrategy.GetValueOrDefault(strategy) + 1) > ArtifactsMax)
        {
            return null;
        }

        var request = new ScenarioRequest { Seed = run.Case.Seed, Profile = options.Profile };
        RunArtifact artifact = RunRecorder.ArtifactOf(scenario, request, outcome, new ChoiceRecording()) with
        {
            Choices = new ChoiceRecording { Omitted = long.MaxValue },
            Plan = run.Case.Plan is { } plan ? RecordedPlan.Write(scenario, plan) : RunRecorder.DrawnPlanOf(scenario, request),
            Variant = run.Case.Label,
        };
        try
        {
            return artifact.SaveAs(PathOf(artifact, run.Violation!, Path.Combine(folder, strategy)));
        }
        catch (ArtifactException)
        {
            // SaveAll tries again, and reports the problem.
            return null;
        }
    }

    public CampaignReport SaveAll(CampaignReport report, CancellationToken cancellation)
    {
        if (options.ArtifactFolder is not { } folder || report.Violations.Count == 0)
        {
            return report;
        }

        // The choices of a strategy can only be saved by another run, which gets some time after an interrupt.
        using var late = new CancellationTokenSource();
        using CancellationTokenRegistration grace = cancellation.Register(() => late.CancelAfter(InterruptGrace));
        var groups = new List<ViolationGroup>();
        foreach (ViolationGroup group in report.Violations)
        {
            if (!group.CanRunAgain || groups.Count(known => known.Case.Strategy == group.Case.Strategy) >= ArtifactsMax)
            {
                groups.Add(
                    group with { ArtifactProblem = group.CanRunAgain ? $"only the first {ArtifactsMax} get one"
                        : "the run has no end that could be recorded" });
                continue;
            }

            (ViolationGroup saved, ViolationGroup? other) = Save(group, folder, group.ArtifactPath is null ? late.Token : cancellation);
            groups.Add(saved);
            if (other is not null && !groups.Exists(known => known.First.Name == other.First.Name))
            {
                groups.Add(other);
            }
        }

        return report with { Violations = groups };
    }

    private (ViolationGroup Saved, ViolationGroup? Other) Save(ViolationGroup group, string folder, CancellationToken cancellation)
    {
        var request = new ScenarioRequest
        {
            Seed = group.FirstSeed,
            Profile = options.Profile,

            // A stack for every timer and connection is slow; only the report of a leak shows them.
            CaptureStacks = group.First.Class == ViolationClass.Leak,
            Abort = cancellation,
        };
        bool stopped = cancellation.IsCancellationRequested;
        RunArtifact? artifact = stopped ? null : group.Case.Record(scenario, request, out stopped);
        if (artifact is null || stopped || cancellation.IsCancellationRequested)
        {
            return (group with { ArtifactProblem = group.ArtifactPath is null ? "interrupted" : null }, null);
        }

        try
        {
            string path = artifact.SaveAs(PathOf(artifact, group.First, Path.Combine(folder, group.Case.Strategy ?? string.Empty)));
            ViolationGroup saved = group with { ArtifactPath = path };
            bool same = artifact.Hash == group.Hash && artifact.Violation?.Name == group.First.Name;
            if (same)
            {
                // The second run captured stacks, so its violation has more detail.
                return (saved with { First = artifact.Violation! }, null);
            }

            return (saved, group.First.Class == ViolationClass.Nondeterminism ? null : Nondeterministic(group, artifact));
        }
        catch (ArtifactException exception)
        {
            return (group with { ArtifactProblem = exception.Message }, null);
        }
    }

    // The failure comes first, so that a later campaign in which this seed fails differently replaces no file.
    private static string PathOf(RunArtifact artifact, Violation violation, string folder) =>
        Path.Combine(folder, (artifact with { Scenario = RunFileName.Of(artifact.Scenario, violation) }).FileName);

    private static ViolationGroup Nondeterministic(ViolationGroup group, RunArtifact artifact)
    {
        string then = artifact.Violation is { } violation ? violation.Name : "no violation";
        var found = new Violation(
            ViolationClass.Nondeterminism,
            "nondeterminism.re-run",
            $"seed {group.FirstSeed} was run again to record it and diverged: {group.First.Name} with hash {group.Hash:x16} at "
                + $"first, then {then} with {artifact.Hash:x16}",
            artifact.Steps,
            TimeSpan.Zero);
        return group with { First = found, ArtifactPath = null, Hash = artifact.Hash };
    }
}
