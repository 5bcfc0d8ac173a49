namespace SimGraph.Cluster.Discovery;

/// <summary>A member's liveness, based only on the observer's direct contact with it.</summary>
public enum MemberState
{
    /// <summary>The member is known, but has not responded to this observer yet.</summary>
    Unheard,

    /// <summary>The member responds.</summary>
    Alive,

    /// <summary>The member has missed heartbeats, but not enough to count as failed.</summary>
    Suspect,

    /// <summary>The member has missed enough heartbeats to count as failed.</summary>
    Dead,
}
