using SimGraph.Hosting.Requests.Comparison;
using SimGraph.Hosting.Requests.Judging;

namespace SimGraph.Hosting.Requests.Rules;

internal sealed class WorkerEnds : RequestRule
{
    public override string Name => "worker-ends";

    public override string Claim => "A background service keeps running after a failed call.";

    public override string Predicate => "ends silently";

    public override string Repair =>
        "Catch the exception inside its loop. A timeout is an OperationCanceledException too, so check the stopping token.";

    public override Judgement Check(Evidence evidence) => evidence.Trial.EndedWorker is not { } worker ? Judgement.Sound
        : Judgement.Error() with
        {
            Subject = worker,
            Observation = $"{worker}.ExecuteAsync has ended, and the host continues without it.",
            SharedCause = $"{Name} {worker}",
        };
}
