using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Strategies;
using SimGraph.Soak.Rendering;
using SimGraph.Soak.Scenarios;

namespace SimGraph.Soak.Commands.Campaigns;

/// <summary>Seeds whose schedules a strategy chooses. Each scenario has its own strategies, because they learn from their runs.</summary>
/// <param name="name">A strategy, or the portfolio.</param>
/// <param name="bounds">Those of the strategies.</param>
/// <param name="preemptions">The bound at which dfs ends, if any.</param>
internal sealed class StrategySearch(string name, StrategyOptions bounds, int? preemptions) : ISearchMethod
{
    private readonly Dictionary<IScenario, StrategySource> _sources = [];

    public bool NeedsOneScenario => preemptions is not null || name == StrategyCatalog.DepthFirst;

    public int JobsMax => CreateStrategies().Count;

    public string SeedLabel => $"strategy {name}, {(name == StrategyCatalog.DepthFirst ? "seed" : "seeds from")}";

    public CampaignPart PartOf(WeightedScenario one, ExplorerOptions options) =>
        new(one.Scenario, options, _sources[one.Scenario] = new StrategySource(CreateStrategies(), options.FromSeed), one.Weight);

    public CampaignReport Complete(IScenario scenario, CampaignReport report, bool isAlone, Terminal terminal)
    {
        StrategySource source = _sources[scenario];
        report = isAlone ? source.WithCoverage(report) : report;
        if (isAlone || report.Violations is not [])
        {
            StrategyView.Write(source.WithStrategies(report.WithAccepted()), terminal);
        }

        return report;
    }

    private IReadOnlyList<IStrategy> CreateStrategies() => StrategyCatalog.CreateAll(name, bounds, preemptions);
}
