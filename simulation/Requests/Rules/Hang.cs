using SimGraph.Hosting.Requests.Comparison;
using SimGraph.Hosting.Requests.Judging;
using SimGraph.Hosting.Requests.Outcomes;

namespace SimGraph.Hosting.Requests.Rules;

internal sealed class Hang : RequestRule
{
    public override string Name => "hang";

    public override string Claim => "Every request gets an answer.";

    public override string Predicate => "hangs";

    public override string Repair => "Complete every waiting task on the error path, and give each wait a timeout.";

    public override Judgement Check(Evidence evidence)
    {
        bool hangs = evidence.Trial.First is { Status: RequestOutcome.Hung } or { OtherStatus: RequestOutcome.Hung };
        return hangs && evidence.UsuallyEnds ? Judgement.Error() : Judgement.Sound;
    }
}
