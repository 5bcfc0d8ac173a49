using SimGraph.Hosting.Requests.Comparison;
using SimGraph.Hosting.Requests.Judging;
using SimGraph.Hosting.Requests.Trials;

namespace SimGraph.Hosting.Requests.Rules;

internal sealed class VolatileWork : RequestRule
{
    public override string Name => "volatile-work";

    public override string Claim => "Work that has been accepted survives a crash.";

    public override string Predicate => "loses work that it keeps in memory";

    public override string Repair => "Store the work before answering, and resume it after a start.";

    public override bool IsOfDesign => true;

    public override Judgement Check(Evidence evidence)
    {
        if (evidence.Trial.Trial.Kind is not CrashTrial || StuckWork.IsStored(evidence))
        {
            return Judgement.Sound;
        }

        return LostWrite.FindMissing(evidence).Unless(isDoubtful: true, "a crash may lose this work") with
        {
            SharedCause = $"volatile {Workers.PlaceOf(evidence)}",
            WiderCause = LostWork.CauseOf(evidence),
        };
    }
}
