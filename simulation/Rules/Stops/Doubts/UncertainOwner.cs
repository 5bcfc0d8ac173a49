using SimGraph.Rules.Stops.Evidence;

namespace SimGraph.Rules.Stops.Doubts;

/// <summary>
/// Under <c>--faults</c>, the work may belong to <c>Main</c> or to a static class, or the host was not disposed. The process may be allowed
/// to exit in the middle of that work.
/// </summary>
internal sealed class UncertainOwner : StopDoubt
{
    public override string Name => "abrupt-end";

    public override bool AppliesTo(StopEvidence stop, ObservedWork? work) => stop.IsOwnerUncertain;

    public override string Condition(StopEvidence stop) => "the process may exit in the middle of that work";
}
