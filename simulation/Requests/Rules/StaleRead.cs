using SimGraph.Hosting.Requests.Comparison;
using SimGraph.Hosting.Requests.Doubts;
using SimGraph.Hosting.Requests.Effects;
using SimGraph.Hosting.Requests.Outcomes;

namespace SimGraph.Hosting.Requests.Rules;

/// <summary>
/// After a write has ended, a query still answers with the old data from its cache. For example, the query loads a price, an update changes
/// it and clears the cache, and only then the query stores the old price.
/// </summary>
internal sealed class StaleRead : RequestRule
{
    public override string Name => "stale-read";

    public override string Claim => "The next read answers as a host with empty caches does.";

    public override string Predicate => "keeps a stale answer";

    public override string Repair =>
        "Invalidate the entry after every write, and discard a load that began before that, for example by a version.";

    public override bool IsOfDesign => true;

    public override IReadOnlyList<Doubt> Doubts { get; } = [new CacheExpires()];

    public override Breach? Check(Evidence evidence)
    {
        if (CacheEvidence.Of(evidence) is not { IsStale: true } cache)
        {
            return null;
        }

        return new Breach
        {
            Observation = $"The next answer is {Describe(cache.Next, cache.Fresh)}. "
                + $"With empty caches, it is {Describe(cache.Fresh, cache.Next)}.",
            SharedCause = $"{Name} {evidence.Expected.Plan.Route}",
        };

        string Describe(RequestOutcome one, RequestOutcome other) =>
            $"{one.Status}{EffectText.Of(cache.OnlyIn(one, other), cache.OnlyIn(other, one))}";
    }
}
