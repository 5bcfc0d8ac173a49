namespace SimGraph.Properties.Cluster.Plan;

/// <summary>The requests that a cluster receives while its members catch up after the faults.</summary>
public enum RecoveryLoad
{
    /// <summary>Those of the ordinary clients, which stop once they have been served.</summary>
    Clients,

    /// <summary>None until the members are equal, and then a read. A write could restart replication that is stuck.</summary>
    NoWrites,

    /// <summary>Writes at a constant rate. A pause could let a member catch up that otherwise never would.</summary>
    SteadyWrites,
}
