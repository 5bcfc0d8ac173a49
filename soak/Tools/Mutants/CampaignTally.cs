namespace SimGraph.Soak.Tools.Mutants;

/// <summary>What several explorations of one defect came to, each from other seeds and with the same CPU time.</summary>
/// <param name="Outcomes">At least one.</param>
internal sealed record CampaignTally(IReadOnlyList<DefectOutcome> Outcomes)
{
    public int Found => Outcomes.Count(static outcome => outcome.Verdict == DefectVerdict.Found);

    /// <summary>The time of all campaigns for each find; null without one. Unlike a median, it also counts those that ran out.</summary>
    public TimeSpan? CpuTimePerFind =>
        Found == 0 ? null : TimeSpan.FromSeconds(Outcomes.Sum(static outcome => outcome.CpuTime.TotalSeconds) / Found);
}
