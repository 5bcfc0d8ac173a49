using SimGraph.Rules.Stops.Doubts;
using SimGraph.Rules.Stops.Evidence;

namespace SimGraph.Rules.Stops.Rules;

/// <summary>
/// The stop ends only because its own wait (of at least 0.5 s) or its caller's token (of at least 4.5 s) times out. For example, it joins a
/// thread that it has not woken. A timeout is correct if a network peer has stopped responding.
/// </summary>
internal sealed class StopTimesOut : StopRule
{
    public override string Name => "stop-times-out";

    public override string Claim => "A stop ends because its work has ended, and not because a time limit has passed.";

    public override string Assumption => "The time limit is a last resort, and not the intended way to end this work.";

    public override IReadOnlyList<StopDoubt> Doubts =>
        [new TestCutShort(), new GracePeriod(), new ReportedTimeout(), new Polling(), new SuppliedTask(), new UnseenWork()];

    public override StopBreach? Check(StopEvidence stop)
    {
        bool hasTimedOut = stop.Outcome is StopOutcome.ReachedLimit or StopOutcome.GaveUp;

        // A timeout is the correct reaction to a peer that has stopped responding.
        return hasTimedOut && stop.Peer != PeerFault.Silent ? StopWords.OfWait(stop, "times out") : null;
    }
}
