namespace SimGraph.Properties.Bench;

/// <summary>A series of leader crashes in one run.</summary>
/// <param name="Nodes">Voting members.</param>
/// <param name="Clients">Clients that write continuously, each with one write at a time.</param>
/// <param name="Crashes">How often the leader goes down.</param>
/// <param name="End">How the leader goes down.</param>
public sealed record FailoverLoad(int Nodes, int Clients, int Crashes, LeaderEnd End);
