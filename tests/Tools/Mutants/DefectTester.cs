using SimGraph.Soak.Database;
using SimGraph.Soak.Processes;
using SimGraph.Soak.Tools.Mutants.Compilation;

namespace SimGraph.Soak.Tools.Mutants;

/// <summary>Builds a program for each patch from a copy of the checkout, and explores it.</summary>
internal sealed class DefectTester(Checkout checkout, Workspace workspace, MutantsOptions options) : IDefectTester
{
    private readonly PatchBuild _build = new(workspace);
    private readonly DefectExploration _exploration = new(workspace, options);
    private readonly DefectTest _test = new(workspace, options);
    private readonly DefectStates _states = new(workspace);

    public async Task PrepareAsync(Action<string> onStage, CancellationToken cancellation)
    {
        onStage("prepares the unchanged system");
        await workspace.PrepareAsync(checkout, [Workspace.ToolProject], options.Jobs, cancellation);
        workspace.KeepUnchanged(workspace.Built);
    }

    public async Task<DefectOutcome> TryAsync(PlantedDefect defect, Action<string> onStage, CancellationToken cancellation)
    {
        string folder = workspace.CreateDefectFolder(defect);
        try
        {
            if (options.SearchesStates)
            {
                return await _states.TryAsync(defect, _build, folder, onStage, cancellation);
            }

            return defect.Test is null
                ? await ExploreAsync(defect, folder, onStage, cancellation)
                : await _test.TryAsync(defect, _build, folder, onStage, cancellation);
        }
        finally
        {
            workspace.DeleteDefectFolder(folder);
        }
    }

    private async Task<DefectOutcome> ExploreAsync(
        PlantedDefect defect, string folder, Action<string> onStage, CancellationToken cancellation)
    {
        onStage("builds");
        if (await _build.BuildAsync([workspace.PatchOf(defect)], workspace.Unchanged, folder, cancellation) is { } problem)
        {
            return DefectOutcome.NotTried(defect, problem);
        }

        string program = PatchBuild.ProgramIn(folder);
        if (options.Campaigns > 1)
        {
            return await CompareAsync(defect, folder, onStage, cancellation);
        }

        DefectOutcome outcome = await _exploration.ExploreAsync(defect, program, onStage, cancellation);
        if (outcome.Verdict == DefectVerdict.Found && options.ShrinkTime is { } time)
        {
            onStage("shrinks");
            outcome = outcome with { Shrunk = await _exploration.ShrinkAsync(outcome, program, time, cancellation) };
        }

        return outcome.Verdict == DefectVerdict.Found && options.Edit is { } edit
            ? outcome with { SeedSurvivedEdit = await SurvivesAsync(outcome, edit, Path.Combine(folder, "edited"), onStage, cancellation) }
            : outcome;
    }

    /// <summary>Runs several campaigns, and as many with the edit. The table shows the first campaign that finds the defect.</summary>
    private async Task<DefectOutcome> CompareAsync(
        PlantedDefect defect, string folder, Action<string> onStage, CancellationToken cancellation)
    {
        CampaignTally? edited = null;
        if (options.Edit is { } edit)
        {
            onStage("builds with the edit");
            string other = Path.Combine(folder, "edited");
            if (await _build.BuildAsync([workspace.PatchOf(defect), edit], workspace.Unchanged, other, cancellation) is { } problem)
            {
                return DefectOutcome.NotTried(defect, $"with the edit, {problem}");
            }

            edited = await _exploration.RepeatAsync(defect, PatchBuild.ProgramIn(other), onStage, cancellation);
        }

        CampaignTally tally = await _exploration.RepeatAsync(defect, PatchBuild.ProgramIn(folder), onStage, cancellation);
        return tally.Outcomes.Concat(edited?.Outcomes ?? []).FirstOrDefault(static outcome => outcome.Verdict == DefectVerdict.NotTried)
            ?? tally.Outcomes.OrderBy(static outcome => outcome.Verdict != DefectVerdict.Found).First() with
            {
                Campaigns = tally,
                EditedCampaigns = edited,
            };
    }

    /// <summary>Whether the seed still reveals the defect after an unrelated edit; null if the two patches do not build together.</summary>
    private async Task<bool?> SurvivesAsync(
        DefectOutcome found, string edit, string folder, Action<string> onStage, CancellationToken cancellation)
    {
        onStage("builds with the edit");
        string? problem = await _build.BuildAsync([workspace.PatchOf(found.Defect), edit], workspace.Unchanged, folder, cancellation);
        return problem is null ? await _exploration.ShowsAgainAsync(found, PatchBuild.ProgramIn(folder), cancellation) : null;
    }
}
