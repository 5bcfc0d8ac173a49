using SimGraph.Hosting.Requests.Stops.Evidence;

namespace SimGraph.Hosting.Requests.Stops.Doubts;

/// <summary>A stop may give its work some time to finish, and then end it by force, as a server does with open connections.</summary>
internal sealed class GracePeriod : StopDoubt
{
    public override string Name => "grace-period";

    public override bool AppliesTo(StopEvidence stop, ObservedWork? work) => stop.Outcome == StopOutcome.GaveUp && stop.HasEndedAwaited;

    public override string Condition(StopEvidence stop) => "the stop is meant to wait that long before it ends the work by force";
}
