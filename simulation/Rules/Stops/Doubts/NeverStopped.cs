using SimGraph.Rules.Stops.Evidence;

namespace SimGraph.Rules.Stops.Doubts;

/// <summary>
/// A test need not stop what it has started. That matters only if the work can disturb other tests. The warning is minor unless the work
/// holds something shared.
/// </summary>
internal sealed class NeverStopped : StopDoubt
{
    public override string Name => "never-stopped";

    public override bool AppliesTo(StopEvidence stop, ObservedWork? work) => stop.Owner == OwnerKind.Test;

    public override string Condition(StopEvidence stop) => "it cannot disturb the tests that run later";

    public override bool IsMinor(StopEvidence stop, ObservedWork? work) => work is not { IsShared: true };
}
