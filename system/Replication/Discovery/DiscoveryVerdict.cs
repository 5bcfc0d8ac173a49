namespace SimGraph.Replication.Discovery;

/// <summary>
/// The responder's decision about the requester. Values are part of the wire format; the first four match <c>AdmissionVerdict</c>.
/// </summary>
internal enum DiscoveryVerdict : byte
{
    /// <summary>The requester is accepted.</summary>
    Welcome = 0,

    /// <summary>The requester is an older boot of a known node.</summary>
    Fenced = 1,

    /// <summary>Another machine has the requester's identity.</summary>
    Conflict = 2,

    /// <summary>No room for one more member.</summary>
    Full = 3,

    /// <summary>The version, the cluster or the node id does not match, so the answer carries no records.</summary>
    Refused = 4,
}
