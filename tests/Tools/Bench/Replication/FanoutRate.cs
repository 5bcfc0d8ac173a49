namespace SimGraph.Soak.Tools.Bench.Replication;

/// <summary>The throughput and lag of read replicas under a flood of writes.</summary>
/// <param name="Replicas">The number of read replicas.</param>
/// <param name="WritesPerSecond">Acknowledged writes per second.</param>
/// <param name="EntriesPerSecond">Entries applied per second by all replicas together, until all had applied the last entry.</param>
/// <param name="CatchUp">The time from the last acknowledged write until the slowest replica had applied it.</param>
/// <param name="LagEntries">The largest lag of a replica, in entries, sampled every 10 ms.</param>
internal sealed record FanoutRate(int Replicas, double WritesPerSecond, double EntriesPerSecond, TimeSpan CatchUp, ulong LagEntries);
