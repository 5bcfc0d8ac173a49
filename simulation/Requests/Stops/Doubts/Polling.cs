using SimGraph.Hosting.Requests.Stops.Evidence;

namespace SimGraph.Hosting.Requests.Stops.Doubts;

/// <summary>A stop that sleeps in a loop does not show whether its condition or its deadline has ended that loop.</summary>
internal sealed class Polling : StopDoubt
{
    public override string Name => "polling";

    public override bool AppliesTo(StopEvidence stop, ObservedWork? work) => stop.HasPolled;

    public override string Condition(StopEvidence stop) => $"{stop.Method()} polls for something other than the end of that work";
}
