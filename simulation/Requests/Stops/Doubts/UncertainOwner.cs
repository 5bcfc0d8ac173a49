using SimGraph.Hosting.Requests.Stops.Evidence;

namespace SimGraph.Hosting.Requests.Stops.Doubts;

/// <summary>The work of <c>Main</c> or of a static class may act after a host has stopped. A trial cannot recognize it.</summary>
internal sealed class UncertainOwner : StopDoubt
{
    public override string Name => "abrupt-end";

    public override bool AppliesTo(StopEvidence stop, ObservedWork? work) => stop.IsOwnerUncertain;

    public override string Condition(StopEvidence stop) => "the process may exit in the middle of that work";
}
