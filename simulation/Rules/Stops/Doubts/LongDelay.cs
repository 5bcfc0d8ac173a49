using SimGraph.Rules.Stops.Evidence;

namespace SimGraph.Rules.Stops.Doubts;

/// <summary>The work waits for a delay of more than five minutes, and may end after it.</summary>
internal sealed class LongDelay : StopDoubt
{
    public override string Name => "long-delay";

    public override bool AppliesTo(StopEvidence stop, ObservedWork? work) =>
        work?.State == WorkState.WaitsForLongTime && stop.Active is null;

    public override string Condition(StopEvidence stop) => "the work ends after its delay, and may hold its memory until then";
}
