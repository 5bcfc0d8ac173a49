namespace SimGraph.Soak.Tools.Bench.Replication;

/// <summary>The duration of a node's recovery.</summary>
/// <param name="Entries">The entries in the log, none of which is in the state yet.</param>
/// <param name="LogBytes">The size of the log's files.</param>
/// <param name="Opened">The time until the node had read its log and started.</param>
/// <param name="Applied">The time until the node was leader and had applied all entries. Includes an election of 40 to 80 ms.</param>
internal sealed record RecoveryTime(int Entries, long LogBytes, TimeSpan Opened, TimeSpan Applied);
