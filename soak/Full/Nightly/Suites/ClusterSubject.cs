namespace SimGraph.Soak.Nightly.Suites;

/// <summary>A row of the report of <c>simgraph coyote --three-nodes</c>.</summary>
/// <param name="Name">What its tests explore.</param>
/// <param name="Tests">Their names in the suite <c>coyote</c>.</param>
internal sealed record ClusterSubject(string Name, IReadOnlyList<string> Tests)
{
    public static IReadOnlyList<ClusterSubject> All { get; } =
    [
        new("election", ["cluster-election", "cluster-leader-change", "cluster-short-terms"]),
        new("replication", ["cluster-replication", "cluster-snapshot", "cluster-crashes"]),
        new("shutdown", ["cluster-clients", "cluster-backup", "cluster-http"]),
    ];
}
