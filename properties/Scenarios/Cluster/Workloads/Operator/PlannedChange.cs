using System.Globalization;

namespace SimGraph.Properties.Cluster.Plan;

/// <summary>One line of the operator's script.</summary>
/// <param name="At">The earliest start, relative to the safety phase. A change waits for the previous one.</param>
/// <param name="Kind">The kind of change.</param>
/// <param name="Ordinal">Selects a voter, modulo the number of voters.</param>
public sealed record PlannedChange(TimeSpan At, ChangeKind Kind, int Ordinal)
{
    /// <summary>Whether it selects the member of the previous change instead, if that is a voter.</summary>
    public bool IsFollowUp { get; init; }

    /// <summary>
    /// Whether the operator risks the quorum. It removes or replaces a healthy voter instead of a lost one, removes a voter just after
    /// another has crashed, promotes a learner that has just crashed, moves a voter to a wrong address, or does not wait for a member that
    /// returns.
    /// </summary>
    public bool IsMistaken { get; init; }

    public override string ToString() => string.Create(
        CultureInfo.InvariantCulture,
        $"{At.TotalSeconds:0.000}s {Kind} #{Ordinal}{(IsFollowUp ? " or the previous member" : "")}{(IsMistaken ? ", mistaken" : "")}");
}
