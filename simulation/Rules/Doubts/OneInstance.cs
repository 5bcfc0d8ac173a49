using SimGraph.Rules.Comparison;

namespace SimGraph.Rules.Doubts;

/// <summary>
/// An application may be meant to run as a single instance. For example, a semaphore in memory guards its counter. A rolling deployment
/// then breaks that assumption, because the old and the new instance overlap.
/// </summary>
internal sealed class OneInstance : Doubt
{
    public override string Name => "one-instance";

    public override bool AppliesTo(Breach breach, Evidence evidence) => evidence.Trial.Trial.UsesReplica || evidence.Expected.Plan.IsStart;

    public override string Condition(Breach breach, Evidence evidence) =>
        evidence.Expected.Plan.IsStart ? "the first instance always starts alone" : "only one instance runs, also during a deployment";
}
