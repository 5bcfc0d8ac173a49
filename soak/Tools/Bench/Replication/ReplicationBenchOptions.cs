namespace SimGraph.Soak.Tools.Bench.Replication;

/// <summary>The options of the replication benchmark.</summary>
/// <param name="Rounds">Rounds for each number of clients.</param>
/// <param name="Slice">How long a contender is measured in a round.</param>
/// <param name="ClientsMost">The largest number of clients.</param>
/// <param name="EntriesMost">The length of the longest log.</param>
/// <param name="Folder">The parent folder of the benchmark's files.</param>
internal sealed record ReplicationBenchOptions(int Rounds, TimeSpan Slice, int ClientsMost, int EntriesMost, string Folder);
