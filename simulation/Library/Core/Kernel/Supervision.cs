namespace SimGraph.Simulation.Kernel;

/// <summary>When the built program of a machine may give up after a call that a fault has failed, and is then restarted.</summary>
[Flags]
internal enum Supervision
{
    None = 0,

    /// <summary>Until it listens. Random faults restart a service at any moment, also while its database is away.</summary>
    AtStart = 1,

    /// <summary>At any time, because it has a restart policy.</summary>
    ByPolicy = 2,
}
