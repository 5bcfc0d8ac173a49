namespace SimGraph.Properties.Consensus;

/// <summary>The clocks of a cluster of cores with leases.</summary>
/// <param name="Bound">The drift bound that the members are configured with.</param>
/// <param name="Spread">How much faster the fastest clock may really run than the slowest.</param>
internal sealed record CoreClocks(double Bound, double Spread);
