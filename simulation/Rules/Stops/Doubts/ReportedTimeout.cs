using SimGraph.Rules.Stops.Evidence;

namespace SimGraph.Rules.Stops.Doubts;

/// <summary>The stop reports its timeout, and the test may provoke that on purpose, as in <c>Assert.False(pool.Stop(limit))</c>.</summary>
internal sealed class ReportedTimeout : StopDoubt
{
    public override string Name => "reported-timeout";

    public override bool AppliesTo(StopEvidence stop, ObservedWork? work) => stop.IsTimeoutAccepted;

    public override string Condition(StopEvidence stop) => $"the test provokes the timeout, and expects {stop.Method()} to report it";
}
