using SimGraph.Hosting.Requests.Calls;

namespace SimGraph.Hosting.Requests.Trials;

/// <summary>A second host starts while a worker is in the middle of a job. Its worker may take the same job.</summary>
internal sealed class ReplicaWorkerTrial : HeldCallTrial
{
    // Below the default timeout of ADO.NET, so that the held call does not fail.
    private static readonly TimeSpan LongestHold = TimeSpan.FromSeconds(25);

    public override string Name => "ReplicaWorker";

    public override string Title => "second replica";

    public override bool UsesReplica => true;

    public override IEnumerable<RequestTrial> Select(TrialSelection selection) => selection.AtStepsOfWorkers(this);

    public override void Disturb(IHeldCall held)
    {
        held.AddReplica();

        // A worker polls when it starts, or one period later.
        TimeSpan untilPoll = held.PollPeriod + RequestTrial.HoldTime;
        held.Wait(() => held.IsSentAgain, untilPoll < LongestHold ? untilPoll : LongestHold);
        held.Sleep(IHeldCall.ExecutionTime);
    }

    public override string Condition(ObservedCall? call, string? partner) => "a second replica runs";

    public override string Story(RequestTrial trial, ObservedCall call) => "a call is delayed, and a second replica starts";
}
