using SimGraph.Hosting.Requests.Stops.Evidence;

namespace SimGraph.Hosting.Requests.Stops.Doubts;

/// <summary>A graceful stop may wait for its peers as long as its caller permits, and the test has set no limit.</summary>
internal sealed class CallerLimit : StopDoubt
{
    public override string Name => "caller-limit";

    public override bool AppliesTo(StopEvidence stop, ObservedWork? work) =>
        stop.HasUnusedLimit && (stop.Peer == PeerFault.Silent || work?.State == WorkState.WaitsForPeer);

    public override string Condition(StopEvidence stop) => $"callers always give {stop.Method()} a token or a time that limits it";
}
