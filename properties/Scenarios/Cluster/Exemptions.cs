using System.Collections.Immutable;

namespace SimGraph.Properties.Cluster;

/// <summary>
/// Every exemption of the cluster's checks. <c>simgraph run --verbose</c> counts their uses. A failure that none of them covers is a defect
/// of the database, until it is shown that no system could do better.
/// </summary>
internal static class Exemptions
{
    public static Exemption DiskErrorEndsServer { get; } = new(
        "disk-error-ends-server", "After an injected disk error, a server cannot know what is durable. It may end, and is restarted.");

    public static Exemption DamageEndsNode { get; } = new(
        "damage-ends-node", "A node that has reported a damaged file ends. It counts for no quorum until the operator has replaced it.");

    public static Exemption FolderTaken { get; } = new(
        "folder-taken", "A node refuses to start while a second process holds its data folder.");

    public static Exemption SlowStop { get; } = new(
        "slow-stop", "A disk call cannot be cancelled. A stop that times out on a slow disk is repeated, and must then complete.");

    public static Exemption UncertainVote { get; } = new(
        "uncertain-vote", "A node cannot tell a torn write from damage. Until it is repaired, its vote counts only if all voters agree.");

    public static Exemption AbsentFounder { get; } = new(
        "absent-founder",
        "An empty folder may be a wiped one. So a founder that the first entry does not record counts only once it has joined.");

    public static Exemption CutLogAccepted { get; } = new(
        "cut-log-accepted", "If a voter is gone for good, the operator restarts a node with a torn log with --accept-cut-log.");

    public static Exemption NoProgressPromised { get; } = new(
        "no-progress-promised",
        "Followers cannot tell a slow leader from a busy one, so it may stay in office. A late change may also take the quorum away.");

    public static Exemption CutFromLeader { get; } = new(
        "cut-from-leader", "Only the leader sends entries, so a member that cannot reach a working leader lags.");

    public static Exemption SnapshotLimit { get; } = new(
        "snapshot-limit", "A node that is configured to refuse the leader's state as too large is restarted with a higher limit.");

    public static Exemption RetiringSender { get; } = new(
        "retiring-sender", "The task that sends to a former member may still be ending when the one for its successor begins.");

    public static Exemption ConnectionWithoutAgeLimit { get; } = new(
        "connection-without-age-limit",
        "Discovery keeps a connection while announcements cross it, and an attempt to reach a destroyed machine has its own timeout.");

    public static Exemption HastyClient { get; } = new(
        "hasty-client", "A healthy cluster may be as slow as its election timeout allows, so a client that waits less may retry for long.");

    public static Exemption PagedRead { get; } = new(
        "paged-read", "The pages of a search are separate reads, so only a result of one page is checked for linearizability.");

    public static Exemption TooFewSessions { get; } = new(
        "too-few-sessions", "With fewer sessions than writers, the others may evict one writer's session before each of its writes.");

    public static Exemption DigestNotSeen { get; } = new(
        "digest-not-seen", "If the checker has seen no member's state at an entry, it compares only the term of a read replica there.");

    public static Exemption ImportWithoutDeadline { get; } = new(
        "import-without-deadline", "An import is answered at its end, and takes as long as its client and the cluster need for the file.");

    public static Exemption AuditLogLost { get; } = new(
        "audit-log-lost", "An audit log is local to its member, so the lines of earlier requests may be gone with a disk.");

    public static Exemption OutcomeNotAudited { get; } = new(
        "outcome-not-audited", "A member that crashes, or stops on a failing disk, has the line of a change, but may lack its outcome.");

    public static ImmutableArray<Exemption> All { get; } =
    [
        DiskErrorEndsServer, DamageEndsNode, FolderTaken, SlowStop, UncertainVote, AbsentFounder, CutLogAccepted, NoProgressPromised,
        CutFromLeader, SnapshotLimit, RetiringSender, ConnectionWithoutAgeLimit, PagedRead, TooFewSessions,
        DigestNotSeen, ImportWithoutDeadline, HastyClient, AuditLogLost, OutcomeNotAudited,
    ];
}
