using System.Runtime.ExceptionServices;
using SimGraph.Simulation.Exploration;

namespace SimGraph.Soak.Rendering;

/// <summary>Runs a campaign on its own thread while the main thread shows the progress.</summary>
internal sealed class BackgroundCampaign
{
    private readonly Explorer _explorer;
    private readonly Thread _thread;
    private CampaignReport[]? _reports;
    private ExceptionDispatchInfo? _failure;

    private BackgroundCampaign(Explorer explorer, CancellationToken cancellation)
    {
        _explorer = explorer;
        _thread = new Thread(() => Run(cancellation)) { Name = "simgraph.campaign", IsBackground = true };
        _thread.Start();
    }

    public CampaignProgress Progress => _explorer.Progress;

    /// <summary>Shows the progress until the campaign has ended. Returns a report for each scenario, or rethrows its exception.</summary>
    public static CampaignReport[] Watch(Explorer explorer, CampaignHeading heading, bool isVerbose, Terminal terminal)
    {
        var campaign = new BackgroundCampaign(explorer, terminal.Interrupted);
        if (terminal.IsInteractive)
        {
            LiveView.Watch(campaign, heading, terminal.Console);
        }
        else
        {
            PlainProgress.Watch(campaign, heading, isVerbose, terminal.Out);
        }

        campaign._failure?.Throw();
        return campaign._reports!;
    }

    public bool Wait(TimeSpan timeout) => _thread.Join(timeout);

    private void Run(CancellationToken cancellation)
    {
        try
        {
            _reports = _explorer.RunParts(cancellation);
        }
#pragma warning disable CA1031 // Rethrown on the thread that reads the report.
        catch (Exception exception)
#pragma warning restore CA1031
        {
            _failure = ExceptionDispatchInfo.Capture(exception);
        }
    }
}
