using SimGraph.Soak.Database;
using SimGraph.Soak.Results;

namespace SimGraph.Soak.Tools.Mutants;

/// <summary>The result of trying one planted defect. The times cover only the exploration, not the build.</summary>
internal sealed record DefectOutcome
{
    public required PlantedDefect Defect { get; init; }

    public required DefectVerdict Verdict { get; init; }

    /// <summary>The last scenario explored, which is the one that found the defect if it was found.</summary>
    public string? Scenario { get; init; }

    /// <summary>The violation that revealed the defect; null if there was none.</summary>
    public RunSummaryViolation? Shown { get; init; }

    public long Runs { get; init; }

    public TimeSpan WallTime { get; init; }

    public TimeSpan CpuTime { get; init; }

    /// <summary>Whether the seed still reveals the defect after an unrelated edit; null if that was not tried.</summary>
    public bool? SeedSurvivedEdit { get; init; }

    /// <summary>The results of all campaigns; null if there was only one.</summary>
    public CampaignTally? Campaigns { get; init; }

    /// <summary>The results of the campaigns with the edit; null if there is no edit.</summary>
    public CampaignTally? EditedCampaigns { get; init; }

    /// <summary>The result of shrinking the first failed run; null if that was not tried, or the run has no plan.</summary>
    public ShrinkSummary? Shrunk { get; init; }

    /// <summary>Why the defect could not be tried.</summary>
    public string? Problem { get; init; }

    /// <summary>False if the defect is assigned to a test, or was not tried.</summary>
    public bool WasExplored => Defect.Test is null && Verdict is (DefectVerdict.Found or DefectVerdict.Survived);

    public static DefectOutcome NotTried(PlantedDefect defect, string problem) => new()
    {
        Defect = defect,
        Verdict = DefectVerdict.NotTried,
        Problem = problem,
    };
}
