namespace SimGraph.Simulation.Exploration;

/// <summary>One scenario of a campaign, with its cases and its results. The lock of the campaign guards it.</summary>
internal sealed class CampaignPart
{
    private readonly CampaignArtifacts _artifacts;
    private readonly CampaignFold _fold;
    private readonly int _weight;
    private TimeSpan _startUp;

    /// <param name="scenario">The scenario to run.</param>
    /// <param name="options">Those of the campaign, with this scenario's own sweeps and accepted violations.</param>
    /// <param name="source">Its cases; null for consecutive seeds.</param>
    /// <param name="weight">The parts of a campaign share its CPU time in proportion to their weights.</param>
    public CampaignPart(IScenario scenario, ExplorerOptions options, ICaseSource? source, int weight = 1)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        ArgumentNullException.ThrowIfNull(options);
        ArgumentOutOfRangeException.ThrowIfLessThan(weight, 1);
        options.Validate();
        Options = options;
        Runner = new CaseRunner(scenario, options);
        _weight = weight;
        _artifacts = new CampaignArtifacts(scenario, options);
        _fold = new CampaignFold(scenario, options, _artifacts);
        Queue = new CaseQueue(source ?? new SeedSource(options.FromSeed, options.Sweeps), _fold, options);
    }

    public ExplorerOptions Options { get; }

    public CaseRunner Runner { get; }

    public CaseQueue Queue { get; }

    public bool HasStarted { get; set; }

    public bool HasCompletedRun { get; private set; }

    /// <summary>Whether one of its violations ends the campaign.</summary>
    public bool HasFailed => _fold.Ended;

    public bool IsSpent => _fold.IsSpent;

    /// <summary>What its runs have used so far, also those in progress.</summary>
    public TimeSpan CpuTime { get; set; }

    /// <summary>The part with the lowest value runs next. The first run mostly compiles code, so it counts only while it lasts.</summary>
    public TimeSpan UsedPerWeight => (CpuTime - _startUp) / _weight;

    public void CountCompletedRun()
    {
        _startUp = HasCompletedRun ? _startUp : CpuTime;
        HasCompletedRun = true;
    }

    /// <summary>Returns the report, and saves the recordings of its violations.</summary>
    public CampaignReport Finish(TimeSpan wallTime, TimeSpan cpuTime, CancellationToken cancellation)
    {
        Queue.Finish();
        return _artifacts.SaveAll(_fold.Report(wallTime, cpuTime, cancellation.IsCancellationRequested), cancellation);
    }
}
