using SimGraph.Rules.Stops.Doubts;
using SimGraph.Rules.Stops.Evidence;

namespace SimGraph.Rules.Stops.Rules;

/// <summary>
/// One of two overlapping calls fails or hangs. For example, two calls of <c>DisposeAsync</c> both find a stream, and the second one finds
/// it gone after an await.
/// </summary>
internal sealed class SecondStop : StopRule
{
    public override string Name => "second-stop";

    public override string Claim => "A stop tolerates a second call while the first one is pending.";

    public override string Assumption => "Two callers may stop this object at the same time.";

    public override IReadOnlyList<StopDoubt> Doubts => [new SingleCaller()];

    public override StopBreach? Check(StopEvidence stop)
    {
        if (stop.Outcome is not (StopOutcome.FailsInOverlap or StopOutcome.HangsInOverlap))
        {
            return null;
        }

        string verb = stop.Outcome == StopOutcome.FailsInOverlap ? "fails" : "hangs";
        return new StopBreach(
            $"{stop.Name} {verb} if a second call overlaps the first", Work: null, "Keep the task of the first call, and return it again.");
    }
}
