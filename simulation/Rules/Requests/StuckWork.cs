using SimGraph.Rules.Calls;
using SimGraph.Rules.Comparison;
using SimGraph.Rules.Doubts;
using SimGraph.Rules.Outcomes;

namespace SimGraph.Rules.Requests;

/// <summary>
/// A worker has crashed in the middle of a job that a table or a broker stores, and its successor never completes that job. For example, a
/// worker marks a job as "running" and crashes, and its successor takes only pending jobs.
/// </summary>
internal sealed class StuckWork : RequestRule
{
    public override string Name => "stuck-work";

    public override string Claim => "Stored work is completed even if its worker crashes.";

    public override string Assumption => "No operator or other service resumes the work of a crashed worker.";

    public override string Predicate => "leaves its work half done";

    public override string Repair =>
        "Claim the work with a lease that expires, or mark it as done only after, or together with, its effect.";

    public override IReadOnlyList<Doubt> Doubts { get; } = SharedDoubts.OfUnfinishedWork;

    /// <summary>Whether the worker takes its work from a broker, or from a table in which it has claimed it.</summary>
    public static bool IsStored(Evidence evidence) =>
        evidence.Trial.First.Calls.Any(static call => call.IsDelivery()) || IsClaimed(evidence);

    public override Breach? Check(Evidence evidence)
    {
        if (!evidence.Kind.KillsHost || !IsStored(evidence))
        {
            return null;
        }

        return LostWrite.FindLoss(evidence) is { } loss ? loss with { SharedCause = LostWork.CauseOf(evidence) } : null;
    }

    // The old worker has written something, such as a claim. One of its statements occurs again after the crash, as a poll for jobs does.
    private static bool IsClaimed(Evidence evidence)
    {
        ObservedCall[] beforeCrash =
        [
            .. evidence.Trial.First.Calls.TakeWhile(static call => call.Fault is null)
                .Where(static call => call.Owner == CallOwners.Background)
                .Where(call => call.Worker == evidence.FaultedCall?.Worker),
        ];
        bool searchesAgain = evidence.CallsAfterFault.Any(call => beforeCrash.Any(earlier => earlier.Name == call.Name));
        return searchesAgain && beforeCrash.Any(static call => call.Writes);
    }
}
