using SimGraph.Rules.Calls;

namespace SimGraph.Rules.Trials;

/// <summary>A restart while one job is under way and a second waits in the queue. A worker may finish only the first.</summary>
internal sealed class BacklogRestartTrial : RestartTrial
{
    public override string Name => "BacklogRestart";

    public override string Title => "restart";

    public override bool QueuesSecondCopy => true;

    public override IEnumerable<RequestTrial> Select(TrialSelection selection) => selection.AtStepsOfWorkers(this).Take(1);

    public override void Disturb(IHeldCall held)
    {
        BacklogDelayTrial.QueueSecondCopy(held);
        base.Disturb(held);
    }

    public override string Story(RequestTrial trial, ObservedCall call) =>
        "a second request is accepted, the host is stopped, and a new one starts";
}
