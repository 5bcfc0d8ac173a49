using SimGraph.Hosting.Requests.Stops.Evidence;

namespace SimGraph.Hosting.Requests.Stops.Doubts;

/// <summary>A stop returns a task that does not wait, and its class has another that does. Callers may confuse the two.</summary>
internal sealed class OnlySignals : StopDoubt
{
    public override string Name => "only-signals";

    public override bool AppliesTo(StopEvidence stop, ObservedWork? work) => stop.OnlySignals;

    public override string Condition(StopEvidence stop) => $"callers wait for the work in another way after {stop.Method()}";
}
