namespace SimGraph.Simulation.Exploration.Sweeps;

/// <summary>What a campaign has counted for a site, a probe or a kind of task.</summary>
internal sealed class SweepTally(ulong key)
{
    public ulong Key => key;

    public long Hits { get; set; }

    /// <summary>The number of runs with a hit.</summary>
    public long Runs { get; set; }

    public long Sweeps { get; set; }

    /// <summary>For a site: how often each entry of <see cref="SweepFault.All"/> was tried there, after any probe.</summary>
    public int[] Tries { get; } = new int[SweepFault.All.Length];
}
