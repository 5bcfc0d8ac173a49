using SimGraph.Rules.Comparison;
using SimGraph.Rules.Doubts;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Requests;

// This rule sees only what a worker does, and the further requests are duplicates of the first. So it misses:
// - a worker that drops duplicates, or that writes only after several items;
// - one of several consumers that ends while the others take its work;
// - a worker whose only calls go to a fake, or whose polls are more than a minute apart, because they get no fault;
// - a worker of a method that the test calls on an object of its own, which cannot be called again.
//
// A worker counts as ended if it pauses for more than an hour, or if it refuses duplicates of a job that has failed. If a thread blocks on
// an async method, the finding names the class of that method instead of the worker, because no stack links the two.

/// <summary>
/// The fault is over, the host continues, and further requests do not have their effect. For example, one exception faults an
/// <c>ActionBlock</c>, or a worker takes the <c>OperationCanceledException</c> of an HTTP timeout for the shutdown, and returns. A worker
/// may back off: SimGraph sends further requests for a virtual hour, and one that has its usual effect is enough.
/// </summary>
internal sealed class WorkerEnds : RequestRule
{
    public override string Name => "worker-ends";

    public override string Claim => "Background work continues after a failed call.";

    public override string Predicate => "stops working";

    public override string Repair =>
        "Catch the exception for each item or round, and reset the worker's state. A timeout is an OperationCanceledException too.";

    public override IReadOnlyList<Doubt> Doubts { get; } = [new WorkerPauses()];

    public override Breach? Check(Evidence evidence)
    {
        var work = new UsualWork(evidence.Expected);
        TrialResult trial = evidence.Trial;
        if (trial.Further.Any(further => LackOf(further) is null))
        {
            return null;
        }

        if (trial.Further.FirstOrDefault(further => !UsualWork.IsRefused(further) || work.LacksPoll(trial, further)) is not { } shown)
        {
            return null;
        }

        var breach = new Breach(Harm.Standstill) { Observation = $"The fault is over, and the host continues. {LackOf(shown)}" };

        // A call on the stack of a request has no worker of its own.
        if (evidence.FaultedCall is not { Handler: null, Worker: { } worker })
        {
            return breach;
        }

        return breach with { Subject = ClassOf(worker), SharedCause = $"{Name} {worker}", OtherCause = $"{Name} {ClassOf(worker)}" };

        string? LackOf(RequestOutcome further) => work.FindLack(trial, further, trial.Trial.FurtherRequest);
    }

    // Returns Cleaner for Shop.Cleaner.ExecuteAsync.
    private static string ClassOf(string method) =>
        method.Split(['.', '+'], StringSplitOptions.RemoveEmptyEntries) is [.., var type, _] ? type.Split('`')[0] : method;
}
