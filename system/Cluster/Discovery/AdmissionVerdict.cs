namespace SimGraph.Cluster.Discovery;

/// <summary>An observer's decision about a member record. Values are part of the wire format.</summary>
public enum AdmissionVerdict : byte
{
    /// <summary>The record is accepted.</summary>
    Welcome = 0,

    /// <summary>The record is stale: a newer boot of the node is known.</summary>
    Fenced = 1,

    /// <summary>The same boot of the node is known at another address: two machines have one identity.</summary>
    Conflict = 2,

    /// <summary>There is no room for one more member.</summary>
    Full = 3,
}
