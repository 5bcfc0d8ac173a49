namespace SimGraph.Simulation.Faults;

/// <summary>A call between two hosted machines, at which a later run can aim a fault.</summary>
/// <param name="Client">The machine that has opened the connection.</param>
/// <param name="Server">The other machine.</param>
/// <param name="Connection">The number of the connection.</param>
/// <param name="Step">The step in which it began.</param>
internal sealed record ListedCall(string Client, string Server, long Connection, long Step)
{
    /// <summary>One line without secrets; null if the run could not decode the call.</summary>
    public string? Text { get; init; }

    /// <summary>What triggers search for a text. It may have secrets.</summary>
    public required string Content { get; init; }

    /// <summary>The faults that are worth aiming at it.</summary>
    public required IReadOnlyList<MachineFaultKind> Faults { get; init; }
}
