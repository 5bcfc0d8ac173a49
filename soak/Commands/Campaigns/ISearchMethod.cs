using SimGraph.Simulation.Exploration;
using SimGraph.Soak.Scenarios;

namespace SimGraph.Soak.Commands.Campaigns;

/// <summary>How the seeds of one campaign become runs. Nothing else differs between <c>run</c> and <c>explore</c>.</summary>
internal interface ISearchMethod
{
    /// <summary>Whether its result means something only for a single scenario.</summary>
    bool NeedsOneScenario { get; }

    /// <summary>How many runs of one scenario can overlap.</summary>
    int JobsMax { get; }

    /// <summary>The words before the first seed in the title of the campaign.</summary>
    string SeedLabel { get; }

    /// <exception cref="UsageException">The method does not fit the scenario.</exception>
    CampaignPart PartOf(WeightedScenario one, ExplorerOptions options);

    /// <summary>Returns the report of a part with what only the method knows, and prints its own figures.</summary>
    CampaignReport Complete(IScenario scenario, CampaignReport report, bool isAlone, Terminal terminal);
}
