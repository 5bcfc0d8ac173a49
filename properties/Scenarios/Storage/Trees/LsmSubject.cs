namespace SimGraph.Properties.Storage.Trees;

/// <summary>The LSM tree under crash test.</summary>
internal sealed class LsmSubject : IStorageSubject
{
    public string Name => "lsm";

    public string Description => "the LSM tree: a crash at every disk operation, every operation failing, restarts, flipped bits";

    public IReadOnlyList<string> RequiredProbes { get; } =
    [
        RotExplorer.NoticedProbe, "lsm.compacted", "lsm.flush-failed", "lsm.flushed", "lsm.manifest-begun", "lsm.moved-down",
        "lsm.orphan-removed", "lsm.reclaimed", "lsm.stalled",
    ];

    public WorkloadPlan Draw(Random random, StorageSize size) => LsmPlan.Draw(random, size);
}
