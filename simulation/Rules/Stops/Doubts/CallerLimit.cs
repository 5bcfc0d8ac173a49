using SimGraph.Rules.Stops.Evidence;

namespace SimGraph.Rules.Stops.Doubts;

/// <summary>
/// The stop waits for a network peer, and takes a token or a timeout that the test has not set. Real callers may always set it.
/// </summary>
internal sealed class CallerLimit : StopDoubt
{
    public override string Name => "caller-limit";

    public override bool AppliesTo(StopEvidence stop, ObservedWork? work) =>
        stop.HasUnusedLimit && (stop.Peer == PeerFault.Silent || work?.State == WorkState.WaitsForPeer);

    public override string Condition(StopEvidence stop) => $"callers always give {stop.Method()} a token or a time that limits it";
}
