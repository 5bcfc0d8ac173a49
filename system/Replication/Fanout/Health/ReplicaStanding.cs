namespace SimGraph.Replication.Fanout.Health;

/// <summary>A publisher's view of a read replica.</summary>
/// <param name="Name">The replica's name.</param>
/// <param name="Health">The publisher's assessment.</param>
/// <param name="AppliedIndex">The last entry that the replica reported as applied.</param>
/// <param name="IndexesBehind">Number of the publisher's entries that the replica lacks; 0 if it is ahead of the publisher.</param>
/// <param name="Lag">Age of the first missing entry; 0 if none is missing.</param>
/// <param name="Silence">Age of the replica's last report.</param>
public sealed record ReplicaStanding(
    string Name, ReplicaHealth Health, ulong AppliedIndex, ulong IndexesBehind, TimeSpan Lag, TimeSpan Silence);
