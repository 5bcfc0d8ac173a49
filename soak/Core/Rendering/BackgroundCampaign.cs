using System.Runtime.ExceptionServices;
using SimGraph.Simulation.Exploration;

namespace SimGraph.Soak.Rendering;

/// <summary>Runs a campaign on its own thread while the main thread shows the progress.</summary>
internal sealed class BackgroundCampaign
{
    private readonly Explorer _explorer;
    private readonly Thread _thread;
    private CampaignReport? _report;
    private ExceptionDispatchInfo? _failure;

    public BackgroundCampaign(Explorer explorer, CancellationToken cancellation)
    {
        _explorer = explorer;
        _thread = new Thread(() => Run(cancellation)) { Name = "simgraph.campaign", IsBackground = true };
        _thread.Start();
    }

    public CampaignProgress Progress => _explorer.Progress;

    /// <summary>Blocks until the campaign has ended, and rethrows its exception, if any.</summary>
    public CampaignReport Report
    {
        get
        {
            _thread.Join();
            _failure?.Throw();
            return _report!;
        }
    }

    public bool Wait(TimeSpan timeout) => _thread.Join(timeout);

    private void Run(CancellationToken cancellation)
    {
        try
        {
            _report = _explorer.Run(cancellation);
        }
#pragma warning disable CA1031 // Rethrown on the thread that reads the report.
        catch (Exception exception)
#pragma warning restore CA1031
        {
            _failure = ExceptionDispatchInfo.Capture(exception);
        }
    }
}
