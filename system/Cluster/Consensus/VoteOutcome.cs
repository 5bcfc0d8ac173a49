namespace SimGraph.Cluster.Consensus;

/// <summary>State of a ballot.</summary>
public enum VoteOutcome
{
    /// <summary>The ballot is undecided.</summary>
    Pending = 0,

    /// <summary>A quorum granted its votes.</summary>
    Won = 1,

    /// <summary>Too many voters refused for a quorum to be possible.</summary>
    Lost = 2,
}
