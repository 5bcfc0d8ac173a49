namespace SimGraph.Soak.Nightly.Fleet;

/// <summary>The numbered blocks of a campaign, which are the same on each machine.</summary>
internal interface IFleetWork
{
    /// <summary>The number of seeds in each block. A block of routes has none.</summary>
    IReadOnlyList<long> Blocks { get; }

    /// <summary>Stores the results as the turn with that number. Block 0 also does what a session does once.</summary>
    Task RunAsync(int block, CancellationToken cancellation);
}
