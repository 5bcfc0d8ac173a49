using System.Globalization;

namespace SimGraph.Properties.Cluster.Plan;

/// <summary>A maneuver of a plan.</summary>
/// <param name="At">The earliest start, relative to the safety phase. A maneuver waits for the previous one.</param>
/// <param name="Kind">The kind of maneuver.</param>
/// <param name="Duration">The duration of its last step.</param>
public sealed record PlannedManeuver(TimeSpan At, ManeuverKind Kind, TimeSpan Duration)
{
    internal bool IsHandover => Kind is ManeuverKind.LeaderStops or ManeuverKind.LeaderStopsAsFollowerFails;

    public override string ToString() =>
        string.Create(CultureInfo.InvariantCulture, $"{At.TotalSeconds:0.000}s {Kind} for {Duration.TotalSeconds:0.000}s");
}
