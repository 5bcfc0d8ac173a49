using SimGraph.Simulation.Exploration;

namespace SimGraph.Properties.Storage;

/// <summary>All inputs of a storage scenario's run, except the choices of its worlds.</summary>
internal sealed record StoragePlan
{
    /// <summary>How the component is explored.</summary>
    public StorageMode Mode { get; init; }

    public StorageLimits Limits { get; init; } = StorageLimits.Of(Profiles.Swarm);

    /// <summary>Whether chance points in the code fire.</summary>
    public bool ChancePoints { get; init; }

    /// <summary>
    /// For <see cref="StorageMode.CrashPoints"/>, one workload per depth, plus a last one that only runs as a second process. For the other
    /// modes, the explored workload, optionally preceded by one that is interrupted on the same disk.
    /// </summary>
    public IReadOnlyList<WorkloadPlan> Workloads { get; init; } = [];

    /// <summary>The boots for <see cref="StorageMode.Lives"/>, in order.</summary>
    public IReadOnlyList<LifePlan> Lives { get; init; } = [];
}
