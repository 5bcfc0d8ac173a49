using SimGraph.Hosting.Requests.Stops.Evidence;

namespace SimGraph.Hosting.Requests.Stops.Doubts;

/// <summary>To test the time limit of a stop, a test gives the work a task that never ends, as in <c>() => never.Task</c>.</summary>
internal sealed class SuppliedTask : StopDoubt
{
    public override string Name => "supplied-task";

    public override bool AppliesTo(StopEvidence stop, ObservedWork? work) =>
        stop.Outcome == StopOutcome.GaveUp && work?.State == WorkState.WaitsForPromise;

    public override string Condition(StopEvidence stop) => "the test has supplied that task, and keeps it from ending on purpose";
}
