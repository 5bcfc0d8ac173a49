namespace SimGraph.Simulation.Viewer.Suites;

/// <summary>A row of the table of routes and faults.</summary>
/// <param name="Name">Such as <c>POST /orders</c>.</param>
/// <param name="State">Such as "partly checked".</param>
internal sealed record PageRoute(string Name, string State)
{
    /// <summary>Whether it was to be checked, but has had no trial. Its <see cref="Gaps"/> say why.</summary>
    public bool IsUntried { get; init; }

    /// <summary>The states, the actors and the orders that were tried.</summary>
    public IReadOnlyList<string> Scope { get; init; } = [];

    /// <summary>What was not checked.</summary>
    public IReadOnlyList<string> Gaps { get; init; } = [];

    /// <summary>One for each fault that has been tried.</summary>
    public IReadOnlyList<Cell> Cells { get; init; } = [];

    /// <param name="Fault">One of <see cref="SuitePage.Faults"/>.</param>
    /// <param name="State">"passed", "undecided", or the rank of the finding.</param>
    /// <param name="Finding">The <see cref="PageFinding.Id"/> of the worst finding; null if there is none.</param>
    internal sealed record Cell(string Fault, string State, string? Finding);
}
