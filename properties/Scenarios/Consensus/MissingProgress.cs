namespace SimGraph.Properties.Consensus;

/// <summary>Why a recovering cluster has not reached its <see cref="LeaderGoal"/>.</summary>
/// <param name="Kind">Has nothing that is particular to the run. Failures of different kinds count as different defects.</param>
/// <param name="Text">The clause for the report.</param>
internal readonly record struct MissingProgress(string Kind, string Text);
