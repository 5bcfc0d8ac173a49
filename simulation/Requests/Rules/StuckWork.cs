using SimGraph.Hosting.Requests.Calls;
using SimGraph.Hosting.Requests.Comparison;
using SimGraph.Hosting.Requests.Judging;
using SimGraph.Hosting.Requests.Outcomes;
using SimGraph.Hosting.Requests.Trials;

namespace SimGraph.Hosting.Requests.Rules;

internal sealed class StuckWork : RequestRule
{
    public override string Name => "stuck-work";

    public override string Claim => "Stored work is completed even if its worker crashes.";

    public override string Predicate => "leaves its work half done";

    public override string Repair =>
        "Claim the work with a lease that expires, or mark it as done only after, or together with, its effect.";

    /// <summary>Whether the worker takes its work from a broker, or from a table in which it has claimed it.</summary>
    public static bool IsStored(Evidence evidence) =>
        evidence.Trial.First.Calls.Any(static call => call.IsDelivery()) || IsClaimed(evidence);

    public override Judgement Check(Evidence evidence) => evidence.Trial.Trial.Kind is CrashTrial && IsStored(evidence)
        ? LostWork.Weigh(LostWrite.FindMissing(evidence), evidence) : Judgement.Sound;

    // The new host repeats the statement with which the old one has found the work.
    private static bool IsClaimed(Evidence evidence)
    {
        ObservedCall[] before =
        [
            .. evidence.Trial.First.Calls.TakeWhile(static call => call.Fault is null)
                .Where(call => call.Owner == CallOwners.Background && call.Worker == evidence.Struck?.Worker),
        ];
        return before.Any(static call => call.Writes) && evidence.CallsAfterFault.Any(call => before.Any(one => one.Name == call.Name));
    }
}
