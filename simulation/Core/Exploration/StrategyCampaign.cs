using SimGraph.Simulation.Strategies;

namespace SimGraph.Simulation.Exploration;

/// <summary>A campaign with one strategy or with all strategies. Its runs do not overlap.</summary>
public sealed class StrategyCampaign
{
    private readonly IScenario _scenario;
    private readonly StrategyCampaignOptions _options;

    /// <param name="scenario">The scenario to run.</param>
    /// <param name="options">The campaign options, which are validated here.</param>
    public StrategyCampaign(IScenario scenario, StrategyCampaignOptions options)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        ArgumentNullException.ThrowIfNull(options);
        options.Validate();
        _scenario = scenario;
        _options = options;
    }

    /// <summary>
    /// Runs until a limit is reached, a violation is found, or every strategy is exhausted. Cancellation ends the campaign promptly and
    /// returns a report of the work so far.
    /// </summary>
    public StrategyCampaignReport Run(CancellationToken cancellation)
    {
        var limits = new ExplorerOptions
        {
            Profile = _options.Profile,
            Seeds = _options.Seeds,
            Time = _options.Time,
            Jobs = 1,
            KeepGoing = _options.KeepGoing,
            ArtifactFolder = _options.ArtifactFolder,
        };
        IReadOnlyList<IStrategy> strategies = StrategyCatalog.CreateAll(_options.Strategy, _options.Bounds, _options.Preemptions);
        var source = new StrategySource(strategies, _options.FromSeed);
        return source.Report(source.WithCoverage(new Explorer(_scenario, limits, source).Run(cancellation)));
    }
}
