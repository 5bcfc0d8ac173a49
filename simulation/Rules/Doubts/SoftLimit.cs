using SimGraph.Rules.Comparison;
using SimGraph.Rules.Outcomes;

namespace SimGraph.Rules.Doubts;

/// <summary>
/// Concurrent requests have exceeded a rate limit, which need not be exact. SimGraph recognizes a rate limit by its status 429.
/// </summary>
internal sealed class SoftLimit : Doubt
{
    public override string Name => "soft-limit";

    public override bool AppliesTo(Breach breach, Evidence evidence) => evidence.State?.Refusal == Statuses.TooManyRequests;

    public override string Condition(Breach breach, Evidence evidence) => "simultaneous requests may exceed the rate limit";
}
