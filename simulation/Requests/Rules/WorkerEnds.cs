using SimGraph.Hosting.Requests.Comparison;

namespace SimGraph.Hosting.Requests.Rules;

/// <summary>
/// A background service has met the fault, and has returned, while the host continues. For example, it takes the
/// <c>OperationCanceledException</c> of an HTTP timeout for the shutdown.
/// </summary>
internal sealed class WorkerEnds : RequestRule
{
    public override string Name => "worker-ends";

    public override string Claim => "A background service keeps running after a failed call.";

    public override string Predicate => "ends silently";

    public override string Repair =>
        "Catch the exception inside its loop. A timeout is an OperationCanceledException too, so check the stopping token.";

    public override Breach? Check(Evidence evidence)
    {
        if (evidence.Trial.EndedWorker is not { } worker)
        {
            return null;
        }

        return new Breach
        {
            Subject = worker,
            Observation = $"{worker}.ExecuteAsync has ended, and the host continues without it.",
            SharedCause = $"{Name} {worker}",
        };
    }
}
