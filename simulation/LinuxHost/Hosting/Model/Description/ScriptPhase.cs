namespace SimGraph.Hosting;

/// <summary>The part of a run in which a <see cref="HostedScript"/> runs.</summary>
public enum ScriptPhase
{
    /// <summary>Beside the workload and the random faults.</summary>
    Faults,

    /// <summary>Before the services start, without random faults.</summary>
    Setup,

    /// <summary>Beside the workload, before the random faults begin.</summary>
    Incident,
}
