using SimGraph.Hosting.Requests.Stops.Evidence;

namespace SimGraph.Hosting.Requests.Stops.Doubts;

/// <summary>A method such as <c>Stop(job)</c> ends one of several equal jobs, and its code does not always show that.</summary>
internal sealed class SelectedPart : StopDoubt
{
    public override string Name => "selected-part";

    public override bool AppliesTo(StopEvidence stop, ObservedWork? work) => stop.HasEndedOnlyPart;

    public override string Condition(StopEvidence stop) => $"the arguments of {stop.Method()} select the work that it ends";
}
