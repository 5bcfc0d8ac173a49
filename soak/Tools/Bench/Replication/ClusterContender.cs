namespace SimGraph.Soak.Tools.Bench.Replication;

/// <summary>A replicated log of three nodes on this machine, over loopback TCP, on real disks.</summary>
/// <param name="Name">As in the tables.</param>
/// <param name="Promise">What is durable, and where, when a write is acknowledged; and what else is done by then.</param>
/// <param name="OpenAsync">Opens it in a fresh folder; returns when it takes writes.</param>
/// <param name="ClientsMax">It is not measured with more clients.</param>
/// <param name="RatioWanted">For another product: how many times its rate SimGraph aims at.</param>
internal sealed record ClusterContender(
    string Name, string Promise, Func<string, Task<IMeasuredCluster>> OpenAsync, int ClientsMax = int.MaxValue, double RatioWanted = 1);
