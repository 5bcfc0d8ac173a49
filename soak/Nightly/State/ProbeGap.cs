namespace SimGraph.Soak.Nightly.State;

/// <summary>The required probes of a scenario that no run of a build has hit.</summary>
/// <param name="Scenario">Its name.</param>
/// <param name="Probes">At least one name.</param>
/// <param name="Seeds">How many different seeds the build has explored with the profile swarm, which alone must reach them all.</param>
internal sealed record ProbeGap(string Scenario, IReadOnlyList<string> Probes, long Seeds);
