using SimGraph.Storage.Graph;

namespace SimGraph.Replication.StateMachine;

/// <summary>The change that a log entry made to the graph.</summary>
/// <param name="Command">The applied command.</param>
/// <param name="Outcome">The command's outcome.</param>
public readonly record struct GraphChange(GraphCommand Command, GraphOutcome Outcome);
