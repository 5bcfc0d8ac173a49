namespace SimGraph.Properties.Storage.Trees;

/// <summary>The key-value store, a tree with its own log, under crash test.</summary>
internal sealed class KeyValueSubject : IStorageSubject
{
    public string Name => "kv";

    public string Description =>
        "the key-value store (log and tree together): a crash at every disk operation, every operation failing, restarts, flipped bits";

    public IReadOnlyList<string> RequiredProbes { get; } =
        [RotExplorer.NoticedProbe, "lsm.compacted", "lsm.flush-failed", "lsm.flushed", "lsm.orphan-removed", "wal.segment-deleted",
            "wal.tail-cut"];

    public WorkloadPlan Draw(Random random, StorageSize size) => KeyValuePlan.Draw(random, size);
}
