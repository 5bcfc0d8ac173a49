namespace SimGraph.Simulation.Exploration;

/// <summary>A case on its way through a campaign, whose lock guards it. Times are relative to the start of the campaign.</summary>
internal sealed class CampaignRun(RunCase tried)
{
    public RunCase Case => tried;

    public Thread? Thread { get; set; }

    /// <summary>Owned by the thread, and valid while the run is in progress.</summary>
    public CancellationTokenSource? Abort { get; set; }

    public TimeSpan BegunAt { get; set; }

    public TimeSpan? AbortedAt { get; set; }

    /// <summary>True if the run was aborted because it took too long, and not because the campaign ended.</summary>
    public bool IsTooLong { get; set; }

    /// <summary>Null until the run has ended, or has been abandoned.</summary>
    public RunDigest? Digest { get; set; }
}
