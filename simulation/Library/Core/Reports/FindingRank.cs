namespace SimGraph.Simulation.Reports;

/// <summary>How much a finding matters, from most to least.</summary>
internal enum FindingRank
{
    /// <summary>A check or a test fails under a schedule that any machine may produce.</summary>
    Error,

    /// <summary>The test leaks, has a data race, or fails only with a stall, low memory, or another zone or culture.</summary>
    Warning,

    /// <summary>The test fails under every seed, so it is not flaky, or the simulator differs from what it needs.</summary>
    AlwaysFails,

    NotSimulated,
}
