namespace SimGraph.Replication.Client;

/// <summary>How the leader confirms that it still leads before it answers a query.</summary>
public enum ReadMode
{
    /// <summary>The leader checks with a quorum. Does not depend on clocks.</summary>
    Quorum = 0,

    /// <summary>
    /// The leader relies on its lease, if a clock drift bound is configured and the lease is valid; otherwise it checks with a quorum.
    /// Linearizable as long as the clocks stay within the bound.
    /// </summary>
    Lease = 1,
}
