namespace SimGraph.Replication.Fanout.Health;

/// <summary>A publisher's assessment of a read replica. Values are part of the wire format.</summary>
public enum ReplicaHealth : byte
{
    /// <summary>No assessment; never valid on the wire.</summary>
    None = 0,

    /// <summary>The replica reports on time and keeps up.</summary>
    Healthy = 1,

    /// <summary>The replica reports late, or lags.</summary>
    Degraded = 2,

    /// <summary>The replica has been silent for a long time.</summary>
    Unhealthy = 3,
}
