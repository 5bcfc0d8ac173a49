using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Exploration;

/// <summary>A case on its way through a campaign, whose lock guards it.</summary>
internal sealed class CampaignRun(RunCase tried)
{
    public RunCase Case => tried;

    public Thread? Thread { get; set; }

    /// <summary>Owned by the thread, and valid while the run is in progress.</summary>
    public CancellationTokenSource? Abort { get; set; }

    /// <summary>The time that the run has to end or, once it is aborted, to stop.</summary>
    public WorkLimit? Limit { get; set; }

    /// <summary>True if the run was aborted because it took too long, and not because the campaign ended.</summary>
    public bool IsTooLong { get; set; }

    /// <summary>Null until the run has ended, or has been abandoned.</summary>
    public RunDigest? Digest { get; set; }
}
