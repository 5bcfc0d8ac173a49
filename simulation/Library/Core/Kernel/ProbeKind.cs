namespace SimGraph.Simulation.Kernel;

/// <summary>The kind of assertion that a probe makes.</summary>
public enum ProbeKind
{
    /// <summary>The condition must hold every time.</summary>
    Always,

    /// <summary>The condition must hold at least once in a campaign.</summary>
    Sometimes,

    /// <summary>The probe must be reached at least once in a campaign.</summary>
    Reachable,
}
