using SimGraph.Rules.Stops.Evidence;

namespace SimGraph.Rules.Stops.Doubts;

/// <summary>
/// The stop has slept at least three times and for 0.5 s, and has left work running. It may poll for something other than the end of that
/// work.
/// </summary>
/// <remarks>A stop that sleeps in a loop does not show whether its condition or its deadline has ended that loop.</remarks>
internal sealed class Polling : StopDoubt
{
    public override string Name => "polling";

    public override bool AppliesTo(StopEvidence stop, ObservedWork? work) => stop.HasPolled;

    public override string Condition(StopEvidence stop) => $"{stop.Method()} polls for something other than the end of that work";
}
