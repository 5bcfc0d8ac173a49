using SimGraph.Rules.Stops.Evidence;

namespace SimGraph.Rules.Stops.Doubts;

/// <summary>Two stops overlap, but the object may be meant for one caller at a time.</summary>
internal sealed class SingleCaller : StopDoubt
{
    public override string Name => "single-caller";

    public override bool AppliesTo(StopEvidence stop, ObservedWork? work) =>
        stop.Outcome is StopOutcome.FailsInOverlap or StopOutcome.HangsInOverlap;

    public override string Condition(StopEvidence stop) => $"only one caller at a time calls {stop.Method()}";
}
