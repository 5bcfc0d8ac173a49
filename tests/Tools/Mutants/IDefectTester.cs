using SimGraph.Soak.Database;

namespace SimGraph.Soak.Tools.Mutants;

/// <summary>Tries planted defects.</summary>
internal interface IDefectTester
{
    /// <summary>Called once, before the first defect.</summary>
    Task PrepareAsync(Action<string> onStage, CancellationToken cancellation);

    /// <summary>Plants a defect, explores it, and removes it again.</summary>
    Task<DefectOutcome> TryAsync(PlantedDefect defect, Action<string> onStage, CancellationToken cancellation);
}
