namespace SimGraph.Soak.Tools.Bench.Replication;

/// <summary>The options of the replication benchmark.</summary>
/// <param name="Rounds">Rounds for each number of clients.</param>
/// <param name="Slice">How long a contender is measured in a round.</param>
/// <param name="ClientsMax">The largest number of clients.</param>
/// <param name="EntriesMax">The length of the longest log.</param>
/// <param name="Folder">The parent folder of the benchmark's files.</param>
internal sealed record ReplicationBenchOptions(int Rounds, TimeSpan Slice, int ClientsMax, int EntriesMax, string Folder);
