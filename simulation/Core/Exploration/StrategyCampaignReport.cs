using SimGraph.Simulation.Kernel;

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

    /// <summary>
    /// The exit code of the most severe violation class. Without violations it is 130 for an interrupted campaign, 7 if no run completed,
    /// and otherwise 0.
    /// </summary>
    public int ExitCode
    {
        get
        {
            ViolationClass[] found = [.. Strategies.SelectMany(strategy => strategy.Findings).Select(finding => finding.First.Class)];
            return found.Length > 0 ? found.Min(each => (int)each) : Interrupted ? 130 : Runs == 0 ? (int)ViolationClass.Harness : 0;
        }
    }
}
