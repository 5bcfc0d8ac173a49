namespace SimGraph.Simulation.Exploration;

/// <summary>Decides what a campaign runs. It is called by one thread at a time, and its exceptions end the campaign.</summary>
internal interface ICaseSource
{
    /// <summary>
    /// Whether runs are observed and counted in the order of <see cref="Next"/>, so that the threads do not affect the report. Otherwise
    /// each is observed as it ends, and a slow run delays no other.
    /// </summary>
    bool IsOrdered => true;

    /// <summary>Returns null to wait for the next result. If no run is in progress, that ends the campaign.</summary>
    RunCase? Next();

    /// <summary>Learns from a completed run, and returns the cases that run and count before any others.</summary>
    IReadOnlyList<RunCase> Observe(RunDigest run);
}
