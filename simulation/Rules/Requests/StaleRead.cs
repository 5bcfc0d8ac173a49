using SimGraph.Rules.Comparison;
using SimGraph.Rules.Doubts;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Requests;

/// <summary>
/// After a write has ended, a query still returns the old data from its cache. For example, a query loads a price, an update changes it and
/// clears the cache, and only then does the query store the old price. It is a warning, unless the entry never expires, or steady reads
/// keep it alive for a day by extending it by more than a minute each time.
/// </summary>
internal sealed class StaleRead : RequestRule
{
    private const string RepairOfOrder =
        "Invalidate the entry after the commit, and not before it. Also discard a load that began before that, for example by a version.";

    public override string Name => "stale-read";

    public override string Claim => "The next read answers as a host with empty caches does.";

    public override string Assumption => "Clients must see a write, and nothing outside the test clears this cache entry.";

    public override string Predicate => "keeps a stale answer";

    public override string Repair =>
        "Invalidate the entry after every write. Discard a load that began before that: check a version and store in one atomic step.";

    public override bool IsOfDesign => true;

    public override IReadOnlyList<Doubt> Doubts { get; } = [new CacheExpires()];

    public override Breach? Check(Evidence evidence)
    {
        if (CacheEvidence.Of(evidence) is not { IsStale: true } cache)
        {
            return null;
        }

        string? sliding = cache.TimeInUse is { } time
            ? $"\nEach read extends the entry: with one every {TrialText.Describe(evidence.Trial.ReadPeriod)}, "
                + $"it is still stale after {TrialText.Describe(time)}."
            : null;
        bool readsBeforeCommit = evidence.Trial.Trial is { Kind: OverlapTrial, IsOfPartner: true, SecondSwitch: null };
        return new Breach
        {
            Repair = readsBeforeCommit ? RepairOfOrder : null,
            Observation = $"The next answer is {cache.Describe(cache.Next, cache.Fresh)}. "
                + $"With empty caches, it is {cache.Describe(cache.Fresh, cache.Next)}.{sliding}",
            SharedCause = $"{Name} {evidence.Expected.Plan.Route}",
        };
    }
}
