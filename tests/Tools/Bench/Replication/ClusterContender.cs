namespace SimGraph.Soak.Tools.Bench.Replication;

/// <summary>A replicated log of three nodes on this machine, over loopback TCP, on real disks.</summary>
/// <param name="Name">The name in the tables.</param>
/// <param name="Promise">Which work is complete, and what is durable where, when a write is acknowledged.</param>
/// <param name="OpenAsync">Opens the cluster in a new folder, and completes when it accepts writes.</param>
/// <param name="ClientsMax">The largest number of clients to measure it with.</param>
/// <param name="RatioWanted">For a competitor: the target ratio of SimGraph's rate to the competitor's.</param>
internal sealed record ClusterContender(
    string Name, string Promise, Func<string, Task<IMeasuredCluster>> OpenAsync, int ClientsMax = int.MaxValue, double RatioWanted = 1);
