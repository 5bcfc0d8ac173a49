namespace SimGraph.Replication;

/// <summary>
/// When a write is acknowledged to the client. The level affects only what the client knows, never the fate of the write: the log and the
/// state machine behave the same for all levels.
/// </summary>
public enum WriteAcknowledgement : byte
{
    /// <summary>The level that the cluster is configured with.</summary>
    ClusterDefault = 0,

    /// <summary>
    /// When the write is durable on the leader. The response gives its log position, but not its result. The write is lost if the leader is
    /// replaced before a quorum has it, and a read may not see it yet.
    /// </summary>
    Asynchronous = 1,

    /// <summary>
    /// When the write is durable on a quorum and the leader has applied it. It is never lost, and every later read sees it.
    /// </summary>
    Quorum = 2,

    /// <summary>
    /// Like <see cref="Quorum"/>, but the write must also be durable on every voter and learner. While one of them is unavailable, the
    /// outcome is reported as unknown.
    /// </summary>
    All = 3,
}
