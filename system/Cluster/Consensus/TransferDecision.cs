namespace SimGraph.Cluster.Consensus;

/// <summary>A leader's response to a request to transfer its leadership.</summary>
public enum TransferDecision
{
    /// <summary>The transfer is in progress: proposals are refused until the target leads or an election timeout has passed.</summary>
    Begun = 0,

    /// <summary>This node does not lead.</summary>
    NotLeader,

    /// <summary>The target is already the leader.</summary>
    NoChange,

    /// <summary>Another transfer is in progress.</summary>
    NotYet,

    /// <summary>The target is not a voter.</summary>
    Unknown,

    /// <summary>The target lags by more than one append, or has been silent for too long.</summary>
    NotCaughtUp,
}
