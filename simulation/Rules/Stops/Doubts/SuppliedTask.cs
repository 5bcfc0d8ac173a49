using SimGraph.Rules.Stops.Evidence;

namespace SimGraph.Rules.Stops.Doubts;

/// <summary>
/// The stop has given up on work that awaits a <c>TaskCompletionSource</c>. The test may keep that task from ending on purpose, to check
/// the timeout.
/// </summary>
internal sealed class SuppliedTask : StopDoubt
{
    public override string Name => "supplied-task";

    public override bool AppliesTo(StopEvidence stop, ObservedWork? work) =>
        stop.Outcome == StopOutcome.GaveUp && work?.State == WorkState.WaitsForPromise;

    public override string Condition(StopEvidence stop) => "the test has supplied that task, and keeps it from ending on purpose";
}
