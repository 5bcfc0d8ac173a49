namespace SimGraph.Simulation.Linearizability.Models;

/// <summary>An operation on a register.</summary>
/// <param name="Kind">The kind of operation.</param>
/// <param name="Value">The value that was read, or is to be written.</param>
/// <param name="Expected">The expected value of a compare-and-set.</param>
/// <param name="Outcome">The outcome that the client saw.</param>
internal sealed record RegisterAction(RegisterActionKind Kind, long? Value, long? Expected, Outcome Outcome)
{
    /// <summary>The register's key; null if there is only one register.</summary>
    public string? Key { get; init; }

    public static RegisterAction Read(long? seen) => new(RegisterActionKind.Read, seen, null, Outcome.Done);

    public static RegisterAction Write(long value, Outcome outcome = Outcome.Done) => new(RegisterActionKind.Write, value, null, outcome);

    public static RegisterAction CompareAndSet(long expected, long value, Outcome outcome) =>
        new(RegisterActionKind.CompareAndSet, value, expected, outcome);
}
