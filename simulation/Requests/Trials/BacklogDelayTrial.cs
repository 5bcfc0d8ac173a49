using SimGraph.Hosting.Requests.Calls;

namespace SimGraph.Hosting.Requests.Trials;

/// <summary>
/// The control for a <see cref="BacklogRestartTrial"/>: a second job waits, but the host keeps running. If the worker combines the two
/// jobs even then, a missing job after a restart would prove nothing. Screening executes it by itself, and it is never judged.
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
