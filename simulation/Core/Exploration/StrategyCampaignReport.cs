namespace SimGraph.Simulation.Exploration;

/// <summary>
/// The results of a strategy campaign. For a fixed number of seeds, everything except the time is determined by the code.
/// </summary>
/// <param name="Strategies">One report per strategy, in rotation order.</param>
/// <param name="WallTime">Real time that the campaign took.</param>
/// <param name="Interrupted">True if the campaign was cancelled.</param>
public sealed record StrategyCampaignReport(IReadOnlyList<StrategyReport> Strategies, TimeSpan WallTime, bool Interrupted)
{
    /// <summary>The total number of runs.</summary>
    public long Runs => Strategies.Sum(strategy => strategy.Runs);

    /// <summary>See <see cref="CampaignReport.Shortcoming"/>.</summary>
    internal string? Shortcoming { get; init; }

    /// <summary>The exit code, as for <see cref="CampaignReport.ExitCode"/>.</summary>
    public int ExitCode => CommandExit.CodeOf(
        Strategies.SelectMany(static strategy => strategy.Findings).Select(static finding => finding.First.Class),
        Interrupted,
        isInconclusive: Runs == 0 || Shortcoming is not null);
}
