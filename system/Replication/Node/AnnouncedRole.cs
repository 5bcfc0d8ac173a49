using SimGraph.Cluster.Consensus;
using SimGraph.Cluster.Discovery;

namespace SimGraph.Replication.Node;

/// <summary>The role that discovery announces for a node.</summary>
internal static class AnnouncedRole
{
    public static MemberRole Of(ConsensusRole role) => role switch
    {
        ConsensusRole.Leader => MemberRole.Primary,
        ConsensusRole.Follower => MemberRole.Replica,
        _ => MemberRole.Candidate,
    };
}
