namespace SimGraph.Simulation.Reports;

/// <summary>What has been established about the role of faults in a failure.</summary>
internal enum FaultNeed
{
    Unknown,

    /// <summary>The failing run has no fault.</summary>
    NoneInjected,

    /// <summary>The run fails in the same way without its faults.</summary>
    NotNeeded,

    /// <summary>The run passes without its faults.</summary>
    Needed,
}
