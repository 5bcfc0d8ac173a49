namespace SimGraph.Soak.Tools.Mutants;

/// <summary>The outcomes of several explorations of one defect, each with different seeds and the same CPU time limit.</summary>
/// <param name="Outcomes">At least one outcome.</param>
internal sealed record CampaignTally(IReadOnlyList<DefectOutcome> Outcomes)
{
    public int Found => Outcomes.Count(static outcome => outcome.Verdict == DefectVerdict.Found);

    /// <summary>
    /// The total CPU time divided by the number of finds; null if there are none. Unlike a median, this also counts campaigns that ran out
    /// of time.
    /// </summary>
    public TimeSpan? CpuTimePerFind =>
        Found == 0 ? null : TimeSpan.FromSeconds(Outcomes.Sum(static outcome => outcome.CpuTime.TotalSeconds) / Found);
}
