using SimGraph.Rules.Stops.Evidence;

namespace SimGraph.Rules.Stops.Doubts;

/// <summary>
/// SimGraph has called the stop earlier than the test does. The work may wait for a signal that the rest of the test would have given.
/// </summary>
/// <remarks>A delay or a read from a socket does not depend on the test.</remarks>
internal sealed class TestCutShort : StopDoubt
{
    public override string Name => "test-cut-short";

    public override bool AppliesTo(StopEvidence stop, ObservedWork? work) =>
        stop.IsTestCutShort && work is { WaitsForOtherCode: true };

    public override string Condition(StopEvidence stop) => "the work waits for something that only the rest of the test provides";
}
