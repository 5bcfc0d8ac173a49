using SimGraph.Simulation.Kernel;
using static System.FormattableString;

namespace SimGraph.Properties.Cluster.Workloads.Clients;

/// <summary>A value, with the client that first received it and the time of that.</summary>
internal readonly record struct Sighting(long Value, Machine? Client, TimeSpan At)
{
    public const string ReadRule = "a node answers a read only if a quorum (or, for a lease read, an unexpired lease) confirms "
        + "that it is still the leader, and after it has applied all committed entries.";

    public string Describe(string property) => Client is null ? $"{property} began with 0"
        : Invariant($"{Client.Name} had already seen {property} = {Value} at {At.TotalSeconds:0.000} s");
}
