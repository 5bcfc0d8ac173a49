using SimGraph.Rules.Stops.Evidence;

namespace SimGraph.Rules.Stops.Doubts;

/// <summary>
/// The stop returns a task without waiting for the work, but its class offers another way to wait. Callers may use that way.
/// </summary>
internal sealed class OnlySignals : StopDoubt
{
    public override string Name => "only-signals";

    public override bool AppliesTo(StopEvidence stop, ObservedWork? work) => stop.OnlySignals;

    public override string Condition(StopEvidence stop) => $"callers wait for the work in another way after {stop.Method()}";
}
