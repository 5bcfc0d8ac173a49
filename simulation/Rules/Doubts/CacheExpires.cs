using SimGraph.Rules.Comparison;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Rules.Doubts;

/// <summary>
/// A cache may be stale for a while on purpose. For example, a price list is kept for ten minutes after a change. An entry that is still
/// stale after a virtual month is an error.
/// </summary>
/// <remarks>So is one that slides: it expires when it is idle, but not within a day of steady reads.</remarks>
internal sealed class CacheExpires : Doubt
{
    public override string Name => "cache-expires";

    public override bool AppliesTo(Breach breach, Evidence evidence)
    {
        // An answer that changes in any way, also because a token expires, does not show that the entry stays.
        return CacheEvidence.Of(evidence) is { } cache
            && (cache.Renewed is not null || !evidence.Trial.HasWaited || cache.TimeInUse < CacheEvidence.Permanence);
    }

    public override string Condition(Breach breach, Evidence evidence)
    {
        CacheEvidence cache = CacheEvidence.Of(evidence)!;
        if (cache.Renewed is not { } renewed || cache.Differ(renewed, cache.Fresh))
        {
            return cache.TimeInUse is null ? "the entry expires" : "the entry expires later even if it stays in use";
        }

        return $"clients accept it until it expires, within {MessageText.Count(Math.Max(1, renewed.MinutesSince(cache.Next)), "minute")}";
    }
}
