using SimGraph.Hosting.Requests.Stops.Evidence;

namespace SimGraph.Hosting.Requests.Stops.Doubts;

/// <summary>Many objects are not thread-safe, and a second stop during the first one needs a second caller.</summary>
internal sealed class SingleCaller : StopDoubt
{
    public override string Name => "single-caller";

    public override bool AppliesTo(StopEvidence stop, ObservedWork? work) =>
        stop.Outcome is StopOutcome.FailsInOverlap or StopOutcome.HangsInOverlap;

    public override string Condition(StopEvidence stop) => $"only one caller at a time calls {stop.Method()}";
}
