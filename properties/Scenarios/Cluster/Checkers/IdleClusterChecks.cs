using SimGraph.Properties.Cluster.Plan;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Graph;

namespace SimGraph.Properties.Cluster.Checkers;

/// <summary>The checks of a healthy cluster whose writes have ended.</summary>
internal sealed class IdleClusterChecks(ClusterRun run)
{
    private const ulong FlushSlackEntries = 64;

    private ClusterUnderTest Cluster => run.Cluster;

    private World World => Cluster.World;

    /// <summary>Every member must have the newest entry, its full vote, and a sound state that agrees with the model.</summary>
    public async Task RequireConvergenceAsync()
    {
        await run.WaitUntilAsync(
            () => !Cluster.Model.UnfinishedIndexes.Any(), "liveness.index-stays-unfinished",
            () => $"nobody completes the index on '{Cluster.Model.UnfinishedIndexes.First().Key}', whose client has left");
        await run.WaitForAllAsync(
            MembersWithout(node => node is { Machine.IsOn: true, State: { } state } && state.AppliedIndex >= Cluster.Commits.Newest),
            "liveness.no-convergence", () => $"entry {Cluster.Commits.Newest} is committed, but not applied there");
        await run.WaitForAllAsync(
            MembersWithout(static node => !node.IsUncertain), "liveness.vote-stays-uncertain",
            static () => "a node has caught up after a cut of its log, but its vote still counts only in a unanimous election");
        ClusterNode[] members = [.. Cluster.Members];
        foreach (ClusterNode node in members)
        {
            node.Inspect(async (state, cancellationToken) =>
            {
                GraphVerification verification = await state.VerifyAsync(cancellationToken);
                if (!verification.IsSound)
                {
                    World.Fail(ViolationClass.Safety, "graph.unsound", $"n{node.Id}: {string.Join("; ", verification.Problems)}");
                }

                // The others have the same digest.
                await (node == members[0] ? Cluster.Model.CompareAsync(node.Id, state.Graph, cancellationToken) : Task.CompletedTask);
            });
        }

        await WaitForInspectionsAsync(run, members);
    }

    /// <summary>The members must flush their states, renew their connections and delete their unused tables.</summary>
    public async Task RequireUpkeepAsync()
    {
        await FlushStatesAsync();
        await RenewConnectionsAsync();
        await DeleteTablesAsync();
    }

    public static Task WaitForInspectionsAsync(ClusterRun run, params ClusterNode[] nodes) => run.WaitForAllAsync(
        () => nodes.Where(static node => !node.IsInspected).Select(static node => node.Machine), "liveness.no-inspection",
        static () => "a node does not finish reading its own state");

    /// <summary>
    /// A state that is never flushed to tables keeps its whole log forever. The check uses the node's status, as operators do.
    /// </summary>
    private Task FlushStatesAsync()
    {
        ulong entriesMost = (2 * (ulong)run.Plan.FlushEntries) + FlushSlackEntries;
        return run.WaitForAllAsync(
            MembersWithout(node => node.Replica?.Status is { WaitingRequests: 0 } status
                && status.AppliedIndex >= Cluster.Commits.Newest && status.AppliedIndex <= status.Durable.Index + entriesMost),
            "liveness.never-flushed",
            () => $"a node has not applied everything, has requests that wait, or holds more than {entriesMost} entries that are not in "
                + "tables");
    }

    /// <summary>A connection that outlives its age limit is unsupervised, so it would also be kept if it were dead or stuck.</summary>
    private Task RenewConnectionsAsync()
    {
        TimeSpan ageMost = run.Plan.ConnectionAgeLimit + run.Plan.ConnectionRenewalLimit;
        return run.WaitUntilAsync(
            () => !ConnectionsOlderThan(ageMost).Any(),
            "liveness.connection-never-ended",
            () => $"there are connections older than {ageMost.TotalSeconds:0.###} s: {string.Join(", ", ConnectionsOlderThan(ageMost))}");
    }

    /// <summary>If the sender of a snapshot loses power, the receiver keeps its tables until the silent connection times out.</summary>
    private async Task DeleteTablesAsync()
    {
        const string Check = "liveness.table-not-deleted";
        const string Problem = "a node has more table files than its tree knows";

        // That takes longer than one wait may, so the first wait ends with its own time.
        TimeSpan graceEnd = World.Now + TimeSpan.FromTicks(Math.Min(
            run.Plan.LivenessLimit.Ticks, (LongLivedData.Timeout - run.Plan.LivenessLimit).Ticks));
        Func<IEnumerable<Machine>> untidy =
            MembersWithout(static node => node.State is not null && !StateChecks.HasOrphanTables(node.Machine, node.State));
        await run.WaitUntilAsync(() => !untidy().Any() || World.Now >= graceEnd, Check, static () => Problem);
        await run.WaitForAllAsync(untidy, Check, static () => Problem);
    }

    private Func<IEnumerable<Machine>> MembersWithout(Func<ClusterNode, bool> property) =>
        () => Cluster.Members.Where(node => !property(node)).Select(static node => node.Machine);

    private IEnumerable<LedgerEntry> ConnectionsOlderThan(TimeSpan age) => Cluster.Nodes
        .SelectMany(static node => node.Machine.Process?.Ledger.Snapshot() ?? [])
        .Where(entry => entry.Kind == LedgerKind.Connection && World.Now - entry.CreatedAt > age && !Cluster.IsOfWorkload(entry))
        .Where(connection => !Exemptions.ConnectionWithoutAgeLimit.AppliesIf(IsOfDiscovery(connection) || IsToGoneNode(connection), World));

    private static bool IsOfDiscovery(LedgerEntry connection) =>
        connection.Name.Contains($":{ClusterUnderTest.DiscoveryPort}", StringComparison.Ordinal);

    private bool IsToGoneNode(LedgerEntry connection) =>
        Cluster.Nodes.Where(static node => node.IsGone)
            .Any(node => connection.Name.Contains($" to {node.Address.Host}:", StringComparison.Ordinal));
}
