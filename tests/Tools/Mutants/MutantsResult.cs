namespace SimGraph.Soak.Tools.Mutants;

/// <summary>The outcomes of all defects.</summary>
/// <param name="Outcomes">In the order in which the defects were tried.</param>
/// <param name="Interrupted">Whether an interrupt or an error left some defects untried.</param>
internal sealed record MutantsResult(IReadOnlyList<DefectOutcome> Outcomes, bool Interrupted)
{
    public IReadOnlyList<DefectOutcome> Explored => [.. Outcomes.Where(outcome => outcome.WasExplored)];

    /// <summary>The median processor time of the defects that were found; null if none was.</summary>
    public TimeSpan? MedianCpuTime => Count(DefectVerdict.Found) == 0
        ? null
        : TimeSpan.FromSeconds(
            Median.Of(Outcomes.Where(outcome => outcome.Verdict == DefectVerdict.Found).Select(outcome => outcome.CpuTime.TotalSeconds)));

    /// <summary>The exploration that took longest; null when there was none.</summary>
    public DefectOutcome? Longest => Explored.MaxBy(outcome => outcome.WallTime);

    public int ExitCode => Interrupted ? ExitCodes.Interrupted
        : Count(DefectVerdict.Survived) > 0 ? ExitCodes.Survived
        : Count(DefectVerdict.NotTried) > 0 ? ExitCodes.Harness
        : ExitCodes.Held;

    public int Count(DefectVerdict verdict) => Outcomes.Count(outcome => outcome.Verdict == verdict);
}
