namespace SimGraph.Soak.Tools.Mutants;

/// <summary>Tries planted defects.</summary>
internal interface IDefectTrial
{
    /// <summary>Called once, before the first trial.</summary>
    Task PrepareAsync(Action<string> onStage, CancellationToken cancellation);

    /// <summary>Plants a defect, explores it, and removes it again.</summary>
    Task<DefectOutcome> TryAsync(PlantedDefect defect, Action<string> onStage, CancellationToken cancellation);
}
