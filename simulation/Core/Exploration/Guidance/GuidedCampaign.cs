namespace SimGraph.Simulation.Exploration.Guidance;

/// <summary>A guided campaign over a planned scenario. An instance runs only once.</summary>
public sealed class GuidedCampaign
{
    private readonly GuidedSource _source;
    private readonly Explorer _explorer;

    /// <param name="scenario">The scenario to run.</param>
    /// <param name="options">The campaign options, which are validated here.</param>
    public GuidedCampaign(IPlannedScenario scenario, GuidedOptions options)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        ArgumentNullException.ThrowIfNull(options);
        options.Validate();
        var limits = new ExplorerOptions
        {
            Profile = options.Profile,
            Seeds = options.Runs,
            Time = options.Time,
            Jobs = options.Jobs,
            KeepGoing = options.KeepGoing,
            ArtifactFolder = options.ArtifactFolder,
        };
        _source = new GuidedSource(scenario, options);
        _explorer = new Explorer(scenario, limits, _source)
        {
            Watcher = () => Progress?.Invoke(_source.Runs, _source.Pairs, _source.Kept),
        };
    }

    /// <summary>Called on the calling thread at short intervals, with the numbers of runs, covered pairs and kept runs.</summary>
    public Action<long, int, int>? Progress { get; init; }

    /// <summary>
    /// Runs until a limit or a violation. Cancellation ends the campaign promptly and returns a report of the work so far.
    /// </summary>
    public GuidedReport Run(CancellationToken cancellation) => _source.Report(_explorer.Run(cancellation));
}
