using SimGraph.Hosting.Requests.Calls;

namespace SimGraph.Hosting.Requests.Trials;

/// <summary>A call is slow, but ends before any usual timeout. That exposes code which does not await it.</summary>
internal sealed class DelayTrial : HeldCallTrial
{
    public override string Name => "Delay";

    public override string Title => "slow call";

    public override IEnumerable<RequestTrial> Select(TrialSelection selection) => selection.AtCalls(this);

    public override void Disturb(IHeldCall held) => held.Sleep(RequestTrial.HoldTime);

    public override string Condition(ObservedCall? call, string? partner) => "a call is slow";

    public override string Story(RequestTrial trial, ObservedCall call) => "the next call is delayed";
}
