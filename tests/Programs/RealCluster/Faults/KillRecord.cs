namespace SimGraph.RealCluster.Faults;

/// <summary>One kill of a leader.</summary>
/// <param name="Node">The killed node.</param>
/// <param name="Disturbance">The fault that accompanied the kill.</param>
/// <param name="Unavailability">How long no write was acknowledged.</param>
internal sealed record KillRecord(int Node, DisturbanceKind Disturbance, TimeSpan Unavailability);
