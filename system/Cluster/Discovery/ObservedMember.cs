using SimGraph.Cluster.Consensus;

namespace SimGraph.Cluster.Discovery;

/// <summary>A member as one observer sees it. Times are on the observer's monotonic clock.</summary>
/// <param name="Record">The newest record known.</param>
/// <param name="State">The member's liveness, based only on direct evidence.</param>
/// <param name="KnownSince">When the observer first learned of this epoch of the member.</param>
/// <param name="FirstHeard">First direct evidence of this epoch; null if there is none.</param>
/// <param name="LastHeard">Newest direct evidence of this epoch; null if there is none.</param>
public sealed record ObservedMember(MemberRecord Record, MemberState State, TimeSpan KnownSince, TimeSpan? FirstHeard, TimeSpan? LastHeard)
{
    public NodeId Node => Record.Node;

    public bool IsHealthy => State is MemberState.Alive or MemberState.Suspect;
}
