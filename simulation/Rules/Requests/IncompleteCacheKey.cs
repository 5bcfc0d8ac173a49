using SimGraph.Rules.Comparison;
using SimGraph.Rules.Doubts;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Requests;

/// <summary>
/// A request gets the cache entry of another, although its own query would differ. For example, the key has the ID of a row, but not its
/// tenant, so one tenant gets the row of another. It is only a warning if SimGraph has changed a parameter of the request, because a key
/// may round that parameter on purpose.
/// </summary>
internal sealed class IncompleteCacheKey : RequestRule
{
    public override string Name => "incomplete-cache-key";

    public override string Claim => "Requests that load different data do not share a cache entry.";

    public override string Assumption => "The two requests are not meant to share one cached response.";

    public override string Predicate => "answers from the wrong cache entry";

    public override string Repair => "Put each value on which the query depends into the key, including the tenant and the user.";

    public override IReadOnlyList<Doubt> Doubts { get; } = [new ToleratedAnswer()];

    public override Breach? Check(Evidence evidence)
    {
        RequestOutcome[] alone = evidence.Trial.ControlsOf(ControlKind.WithoutCause);
        if (CacheEvidence.Of(evidence) is not { IsStale: true } cache || alone is [])
        {
            return null;
        }

        // Each host may cache a different value for the same request, for example a randomly chosen product.
        bool variesByItself = alone.Any(again => cache.Differ(again, evidence.Trial.First));
        bool hasOwnQuery = QueriesOf(evidence.Trial.ControlsOf(ControlKind.NewHost)[0]).Except(QueriesOf(alone[0])).Any();
        if (variesByItself || !hasOwnQuery)
        {
            return null;
        }

        // A key may round a value on purpose, such as a position on a map.
        RequestMessage partner = evidence.Expected.Plan.Partners[evidence.Trial.Trial.Partner!.Value];
        bool isCopy = partner.Role == PartnerRole.FreshCopy;
        string changed = string.Join(" or ", partner.Keys.Select(place => RequestValues.NameOf(place, partner.Route)));
        return new Breach(isCopy ? Harm.WrongAnswer : Harm.Defect)
        {
            WrongAnswer = $"the answer for a slightly different {changed}",
            Observation = $"The second request{(isCopy ? $" has another {changed}, but" : null)} "
                + $"gets {cache.Describe(cache.Next, cache.Fresh)}. "
                + $"With empty caches, it gets {cache.Describe(cache.Fresh, cache.Next)}.",
        };
    }

    private static IEnumerable<string> QueriesOf(RequestOutcome outcome) =>
        outcome.CallsOf(CallOwners.Other).Where(static call => call.Protocol.IsSql).Select(static call => call.Text);
}
