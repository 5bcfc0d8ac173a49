namespace SimGraph.Properties.Storage.Audit;

/// <summary>The audit log under crash test.</summary>
internal sealed class AuditSubject : IStorageSubject
{
    public string Name => "audit";

    public string Description =>
        "the audit log: a crash at every disk operation, every operation failing, many restarts, clocks that jump, flipped bits";

    public IReadOnlyList<string> RequiredProbes { get; } =
    [
        RotExplorer.NoticedProbe, "audit.batch-of-many", "audit.compressed", "audit.file-begun", "audit.plain-removed", "audit.failed",
        "audit.recovered", "audit.retired",
        "audit.tail-cut", "audit.torn-file-removed", "audit.useless-file-removed",
    ];

    public WorkloadPlan Draw(Random random, StorageSize size) => AuditPlan.Draw(random, size);
}
