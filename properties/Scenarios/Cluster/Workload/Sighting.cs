using SimGraph.Simulation.Kernel;
using static System.FormattableString;

namespace SimGraph.Properties.Cluster.Workload;

/// <summary>A value, with the client that first received it and the time of that.</summary>
internal readonly record struct Sighting(long Value, Machine? Client, TimeSpan At)
{
    public override string ToString() =>
        Client is null ? "it was created with 0" : Invariant($"{Client.Name} had already received {Value} at {At.TotalSeconds:0.000}");
}
