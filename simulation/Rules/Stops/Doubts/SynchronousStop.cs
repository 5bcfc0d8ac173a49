using SimGraph.Rules.Stops.Evidence;

namespace SimGraph.Rules.Stops.Doubts;

/// <summary>
/// A stop that returns no task could only wait by blocking its thread, which many designs avoid on purpose. Its callers may not rely on the
/// end of the work.
/// </summary>
internal sealed class SynchronousStop : StopDoubt
{
    public override string Name => "synchronous-stop";

    public override bool AppliesTo(StopEvidence stop, ObservedWork? work) => !stop.IsAsynchronous;

    public override string Condition(StopEvidence stop) => $"no caller relies on the end of the work when {stop.Method()} returns";
}
