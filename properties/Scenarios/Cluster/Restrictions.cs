using System.Collections.Immutable;

namespace SimGraph.Properties.Cluster;

/// <summary>
/// Every condition under which a plan, a workload or an operator leaves out a fault or an operation so that a check can pass. A defect in
/// such a state stays hidden, so each needs a reason. <c>simgraph run --verbose</c> counts the runs in which it has held something back.
/// A run calls <see cref="Exemption.AppliesIf"/>, and a planner <see cref="Plan.ClusterPlan.Under"/>.
/// </summary>
internal static class Restrictions
{
    public static Exemption TimedHandover { get; } = New(
        "timed-handover", "A handover must be faster than an election. No system can promise that under other faults or load.");

    public static Exemption UnnoticedRollback { get; } = New(
        "unnoticed-rollback",
        "Until a node on an older copy has noticed its loss or caught up, those that lack the entries stay off. Nobody else could tell. "
            + "The node has not led since the copy, because only a leader remembers what a node has acknowledged.");

    public static Exemption UnrecordedFolder { get; } = New(
        "unrecorded-folder",
        "A folder without a record in the membership may be a wiped one. So a disk that is lost or damaged must have one, and a majority "
            + "beside it too.");

    public static Exemption NeededFounder { get; } = New(
        "needed-founder", "While the others may need a founder to elect a leader, it may lose its disk, but must then start again.");

    public static Exemption LastCopy { get; } = New(
        "last-copy",
        "Only a minority loses data. Damage is silent, so no operator removes or wipes members beside it. No system keeps data without "
            + "a copy.");

    public static Exemption SettledMembership { get; } = New(
        "settled-membership", "A disk is lost only while no change or election is open. Until then, nobody knows what a minority is.");

    public static Exemption CutBesideLostDisk { get; } = New(
        "cut-beside-lost-disk",
        "Cores that lose disks cut no logs. Without the lost voter no election is unanimous, and only `cluster` has --accept-cut-log.");

    public static Exemption LeaseClocks { get; } = New(
        "lease-clocks", "With leases, no clock drifts beyond the configured bound or stops. No lease is safe on such a clock.");

    public static Exemption KnownAddresses { get; } = New(
        "known-addresses",
        "Without discovery, a node knows only the addresses of its options and its log. No system finds a peer if all those are outdated.");

    public static Exemption NetworkCapacity { get; } = New(
        "network-capacity", "Commands and load fit the network. No system replicates more than its links carry before its timeouts.");

    public static Exemption WorkableLimits { get; } = New(
        "workable-limits", "Low limits still admit all clients, peers and requests. No system serves what it is configured to refuse.");

    public static Exemption AcknowledgeAll { get; } = New(
        "acknowledge-all", "A write that must succeed beside a faulty member waits for a quorum. It cannot be acknowledged by all.");

    public static Exemption OutcomeNeeded { get; } = New(
        "outcome-needed", "A write whose outcome the workload needs or checks is not asynchronous, because such a write returns none.");

    public static Exemption MeasurableProgress { get; } = New(
        "measurable-progress",
        "While progress is required, a client sends only what the check counts, and with timeouts that a healthy cluster can meet.");

    public static Exemption BriefStalls { get; } = New(
        "brief-stalls",
        "Random stalls of a read replica's disk are shorter than its stop limit. A disk call cannot be cancelled, so the stop would fail.");

    public static Exemption ClonesEnd { get; } = New(
        "clones-end", "Clones end with the faults. While two processes claim one identity, no view of the members is the right one.");

    /// <summary>The properties above, which are initialized before this one.</summary>
    public static ImmutableArray<Exemption> All { get; } =
        [.. typeof(Restrictions).GetProperties().Select(static property => property.GetValue(null)).OfType<Exemption>()];

    private static Exemption New(string name, string reason) => new(name, reason, "restriction");
}
