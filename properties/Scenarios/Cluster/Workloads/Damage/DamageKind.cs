namespace SimGraph.Properties.Cluster.Plan;

/// <summary>Where a bit flips or what else is lost, and which nodes are off meanwhile.</summary>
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

    /// <summary>One node's disk returns to a copy that lacks entries which only a bare quorum holds.</summary>
    OlderCopy,

    /// <summary>The log or the state of one node, or a file of them, is deleted while it runs.</summary>
    DeletedFiles,
}
