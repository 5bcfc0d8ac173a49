namespace SimGraph.Cluster.Discovery;

/// <summary>The role that a member reports for itself. Values are part of the wire format.</summary>
public enum MemberRole : byte
{
    Replica = 1,

    Candidate = 2,

    Primary = 3,
}
