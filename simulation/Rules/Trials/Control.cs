using SimGraph.Rules.Outcomes;

namespace SimGraph.Rules.Trials;

/// <summary>
/// An execution without a fault that follows a trial. It takes the place of a reference if the trial has changed the data or the time.
/// </summary>
internal sealed record Control(ControlKind Kind, RequestOutcome Outcome);
