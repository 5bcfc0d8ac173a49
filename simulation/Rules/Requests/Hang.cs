using SimGraph.Rules.Comparison;
using SimGraph.Rules.Outcomes;

namespace SimGraph.Rules.Requests;

/// <summary>
/// A request has no response long after every usual timeout. For example, a request awaits a task that a worker completes only after a
/// success.
/// </summary>
internal sealed class Hang : RequestRule
{
    public override string Name => "hang";

    public override string Claim => "Every request gets an answer.";

    public override string Predicate => "hangs";

    public override string Repair => "Complete every waiting task on the error path, and give each wait a timeout.";

    public override Breach? Check(Evidence evidence)
    {
        bool hangs = evidence.Trial.First is { Status: RequestOutcome.Hung } or { OtherStatus: RequestOutcome.Hung };
        return hangs && evidence.UsuallyEnds ? new Breach() : null;
    }
}
