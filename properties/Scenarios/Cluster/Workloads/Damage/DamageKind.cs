namespace SimGraph.Properties.Cluster.Plan;

/// <summary>Where a bit flips, and which nodes are off meanwhile.</summary>
public enum DamageKind
{
    /// <summary>In the last record of one node's log, while the others keep running.</summary>
    LastRecord,

    /// <summary>
    /// In the last record of one node's log, which only a bare quorum holds. The damaged node and those that lack the record return first.
    /// </summary>
    LastRecordOfBareQuorum,

    /// <summary>Anywhere in one node's data folder.</summary>
    AnyFile,

    /// <summary>After the last record of every node's log, as if a power loss had torn a write on each. Nothing is lost.</summary>
    TornWriteOnAll,
}
