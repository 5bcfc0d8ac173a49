using SimGraph.Rules.Stops.Evidence;

namespace SimGraph.Rules.Stops.Doubts;

/// <summary>
/// The work ends within 50 ms after the stop has given up. The stop may be meant to wait, and then to end the work by force.
/// </summary>
internal sealed class GracePeriod : StopDoubt
{
    public override string Name => "grace-period";

    public override bool AppliesTo(StopEvidence stop, ObservedWork? work) => stop.Outcome == StopOutcome.GaveUp && stop.HasEndedAwaited;

    public override string Condition(StopEvidence stop) => "the stop is meant to wait that long before it ends the work by force";
}
