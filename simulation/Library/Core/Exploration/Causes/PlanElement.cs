using SimGraph.Simulation.Exploration.Shrinking;

namespace SimGraph.Simulation.Exploration.Causes;

/// <summary>A part of a plan that may have affected a run.</summary>
/// <param name="Edit">The edit that removes it.</param>
/// <param name="Fault">The fault that it has caused; null for an option or an operation.</param>
internal sealed record PlanElement(PlanEdit Edit, OccurredFault? Fault)
{
    private const string ResetSuffix = " at its default";

    /// <summary>Whether it is a line of a script that has caused a fault.</summary>
    public bool IsFaultLine => Fault is not null && Edit.Reset is null;

    /// <summary>The element as a noun phrase, such as <c>Road.Holes = True</c>.</summary>
    public string Subject => Edit.Reset is null ? FormattableString.Invariant($"{Edit.Removed}")
        : Edit.Removed is null || PlanRecords.IsRecord(Edit.Removed.GetType()) ? Edit.Key[..^ResetSuffix.Length]
        : FormattableString.Invariant($"{Edit.Key[..^ResetSuffix.Length]} = {Edit.Removed}");
}
