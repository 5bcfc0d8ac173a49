using SimGraph.Rules.Calls;

namespace SimGraph.Rules.Trials;

/// <summary>
/// A call is slow, but ends before any usual timeout. That exposes code which does not await it. A longer delay gives the workers their
/// turn, or a host that starts.
/// </summary>
internal sealed class DelayTrial : HeldCallTrial
{
    public override string Name => "Delay";

    public override string Title => "slow call";

    public override IEnumerable<RequestTrial> Select(TrialSelection selection) => selection.AtCalls(this);

    public override void Disturb(IHeldCall held)
    {
        if (held.Trial is { UsesReplica: false, Hold: LongHold.None })
        {
            held.Sleep(RequestTrial.HoldTime);
            return;
        }

        if (held.Trial.UsesReplica)
        {
            held.AddReplica();
        }

        // A worker polls when it starts, or one period later.
        held.Wait(() => held.Trial.SecondSwitch is null ? held.IsSentAgain : held.IsSecondHeld, held.LongHoldTime);
        held.Sleep(IHeldCall.ExecutionTime);
    }

    public override string Condition(ObservedCall? call, string? partner) => "a call is slow";

    public override string Story(RequestTrial trial, ObservedCall call) => trial switch
    {
        _ when call.IsOfReplica => "a call of the replica is delayed, and the first host continues",
        _ when call.Owner != trial.Owner => "a call of the worker is delayed, and the request continues",
        { UsesReplica: true } => "a call is delayed, and a second replica starts",
        _ => "the next call is delayed",
    };
}
