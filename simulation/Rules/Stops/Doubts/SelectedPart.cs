using SimGraph.Rules.Stops.Evidence;

namespace SimGraph.Rules.Stops.Doubts;

/// <summary>The stop has ended only some tasks of one method. Its argument may select which ones, as in <c>Stop(job)</c>.</summary>
internal sealed class SelectedPart : StopDoubt
{
    public override string Name => "selected-part";

    public override bool AppliesTo(StopEvidence stop, ObservedWork? work) => stop.HasEndedOnlyPart;

    public override string Condition(StopEvidence stop) => $"the arguments of {stop.Method()} select the work that it ends";
}
