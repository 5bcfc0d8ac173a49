using SimGraph.Simulation.Exploration;
using SimGraph.Soak.Rendering;
using SimGraph.Soak.Results;
using SimGraph.Soak.Scenarios;

namespace SimGraph.Soak.Commands;

/// <summary>One campaign for all scenarios of the database, with one summary.</summary>
internal static class MixedSearch
{
    private const string Description = "every part of the database, from its log and its consensus to whole clusters with clients";

    /// <param name="mix">The scenarios.</param>
    /// <param name="options">The limits of the whole campaign.</param>
    /// <param name="partOf">Supplies the cases of a scenario, given its options.</param>
    /// <param name="session">Reports the findings.</param>
    /// <param name="terminal">Shows the progress and the summary.</param>
    /// <param name="explainFailure">Prints more about each scenario that has failed, before the summary.</param>
    public static void Run(
        IReadOnlyList<WeightedScenario> mix, ExplorerOptions options, Func<WeightedScenario, ExplorerOptions, CampaignPart> partOf,
        CampaignSession session, Terminal terminal, Action<IScenario, CampaignReport>? explainFailure = null)
    {
        var explorer = new Explorer([.. mix.Select(one => partOf(one, session.WithBaseline(one.Scenario, options)))], options);
        var heading = new CampaignHeading(Quantity.Count(mix.Count, "scenario"), Description, options);
        CampaignReport[] reports = BackgroundCampaign.Watch(explorer, heading, session.IsVerbose, terminal);
        var report = new MixReport([.. mix.Select(static one => one.Scenario).Zip(reports)]);
        foreach ((WeightedScenario failed, CampaignReport own) in mix.Zip(reports).Where(static part => part.Second.Violations.Count > 0))
        {
            explainFailure?.Invoke(failed.Scenario, own);
        }

        SummaryView.Write(report, heading, session.IsVerbose, terminal);
        session.Conclude(report, options);
    }
}
