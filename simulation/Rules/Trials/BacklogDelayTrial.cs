using SimGraph.Rules.Calls;

namespace SimGraph.Rules.Trials;

/// <summary>
/// A second request is accepted before the worker has done the job of the first. This is a control, which is never judged: if the worker
/// combines the two jobs even then, a missing job after a restart or an overlap would prove nothing.
/// </summary>
internal sealed class BacklogDelayTrial : HeldCallTrial
{
    public override string Name => "BacklogDelay";

    public override bool QueuesSecondCopy => true;

    public static void QueueSecondCopy(IHeldCall held)
    {
        held.Wait(() => held.IsAnswered, RequestTrial.HoldTime);
        held.SendSecondRequest();
    }

    public override IEnumerable<RequestTrial> Select(TrialSelection selection) => [];

    public override void Disturb(IHeldCall held)
    {
        QueueSecondCopy(held);
        held.Sleep(RequestTrial.HoldTime);
    }

    public override string Condition(ObservedCall? call, string? partner) => "a second job waits";

    public override string Story(RequestTrial trial, ObservedCall call) => "a call is delayed, and a second request is accepted";
}
