using SimGraph.Rules.Calls;
using SimGraph.Rules.Comparison;

namespace SimGraph.Rules.Doubts;

/// <summary>
/// A job with several commits has states between them, in which a request may rightly do something else. For example, a job that is
/// "running" can no longer be cancelled, and gets the mark "cancellation requested" instead.
/// </summary>
internal sealed class JobInProgress : Doubt
{
    public override string Name => "job-in-progress";

    public override bool AppliesTo(Breach breach, Evidence evidence) =>
        evidence is { IsBackground: true, Overlap: not null, FaultedCall: { } held }
            && Transactions.HasCommittedBefore(held, evidence.Trial.First.Calls);

    public override string Condition(Breach breach, Evidence evidence) =>
        "this is the intended result of a request during that step of the job";
}
