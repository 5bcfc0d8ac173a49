using SimGraph.Rules.Stops.Evidence;

namespace SimGraph.Rules.Stops.Doubts;

/// <summary>
/// The stop waits, but none of the work that SimGraph follows is left. It may wait for a package or a fake that gets no response in this
/// test.
/// </summary>
internal sealed class UnseenWork : StopDoubt
{
    public override string Name => "unseen-work";

    public override bool AppliesTo(StopEvidence stop, ObservedWork? work)
    {
        // The stop has ended in the same run without the fault, so the fault is the cause.
        bool hangsForPeer = stop is { Outcome: StopOutcome.Hangs, Peer: not PeerFault.None };
        return stop.Owner == OwnerKind.Object && work is null && !hangsForPeer;
    }

    public override string Condition(StopEvidence stop) => "it waits for a package or a fake that gets no answer in this test";
}
