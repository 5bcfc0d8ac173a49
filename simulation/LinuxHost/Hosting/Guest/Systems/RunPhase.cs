namespace SimGraph.Hosting.Guest.Systems;

/// <summary>The phases of a run of a <see cref="HostedSystem"/>, in order.</summary>
internal enum RunPhase
{
    Setup,
    Start,

    /// <summary>The workload runs beside the scripts of <see cref="ScriptPhase.Incident"/>.</summary>
    Incident,

    /// <summary>The workload runs under faults.</summary>
    Workload,
    Healing,
    Check,
    Stop,
}
