// A workload is one way in which a cluster is used, such as clients, an operator or backups. A run has one cluster and any subset of the
// workloads, and calls the six phases below in the order in which they stand here. The checkers of the cluster are on in every run, so a
// workload checks only what it alone can know.

using SimGraph.Properties.Cluster.Checkers;
using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Cluster.Workloads;

/// <summary>The part of one workload in one run. Its constructor adds its machines to <see cref="ClusterRun.Programs"/>.</summary>
internal abstract class Workload(ClusterRun run)
{
    /// <summary>The machines that write to the graph. A check that needs an idle cluster cuts them off.</summary>
    public virtual IEnumerable<Machine> Writers => [];

    /// <summary>
    /// Prefixes of the task scopes that the workload owns in a member's process. Checks of the node itself leave them out.
    /// </summary>
    public virtual IEnumerable<string> Scopes => [];

    /// <summary>The folders that the workload owns on a member's disk.</summary>
    public virtual IEnumerable<string> Folders => [];

    protected ClusterRun Run => run;

    protected World World => run.Cluster.World;

    protected ClusterUnderTest Cluster => run.Cluster;

    /// <summary>Creates what the workload adds to a new process of a member.</summary>
    public virtual IEnumerable<MemberComponent> CreateComponents(ClusterNode node, IPlatform platform) => [];

    /// <summary>Lines about the state of the workload's machines, for the report of a violation.</summary>
    public virtual IEnumerable<string> Describe() => [];

    /// <summary>The faults begin. The scope owns the workload's own faults, and is stopped when they end.</summary>
    public abstract void Start(TaskScope faults);

    /// <summary>Everything has healed, and an outage will follow. Checks what a restart by that outage would repair.</summary>
    public virtual Task CheckBeforeOutageAsync() => Task.CompletedTask;

    /// <summary>Only a bare quorum of the members is healthy, and it must serve the workload. Only runs with an outage get here.</summary>
    public virtual Task ServeAsync(MajorityProgress majority) => Task.CompletedTask;

    /// <summary>Everything is healthy. Checks that the workload is served, completes its repairs, and ends its writes.</summary>
    public abstract Task QuiesceAsync();

    /// <summary>All members have applied the newest entry. Checks the workload's results, and leaves the members idle.</summary>
    public virtual Task CheckAsync() => Task.CompletedTask;

    /// <summary>All members have stopped. Checks what they have left, and the complete history.</summary>
    public virtual Task AuditAsync() => Task.CompletedTask;
}
