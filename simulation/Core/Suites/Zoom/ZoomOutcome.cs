namespace SimGraph.Simulation.Suites.Zoom;

/// <summary>How a call ended in the simulated run. Informational, except that a cancelled call is also cancelled under Coyote.</summary>
internal enum ZoomOutcome
{
    /// <summary>The call was still pending when the run ended or the machine crashed.</summary>
    Pending,

    Done,

    Failed,

    Cancelled,
}
