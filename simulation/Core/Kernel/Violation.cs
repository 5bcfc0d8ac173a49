using SimGraph.Simulation.Reports;

namespace SimGraph.Simulation.Kernel;

/// <summary>A failed check.</summary>
/// <param name="Class">The kind of property that was violated.</param>
/// <param name="Name">The stable name of the check, used to group failures with the same defect.</param>
/// <param name="Message">The details of the failure.</param>
/// <param name="Step">The scheduler's step.</param>
/// <param name="At">Virtual time.</param>
public sealed record Violation(ViolationClass Class, string Name, string Message, long Step, TimeSpan At)
{
    /// <summary>What distinguishes this defect from others that fail the same check, if the scenario knows. It is not recorded.</summary>
    internal string? Detail { get; init; }

    /// <summary>The conflicting operations of a history that is not linearizable, if the run had a trace listener.</summary>
    internal HistoryConflict? Conflict { get; init; }
}
