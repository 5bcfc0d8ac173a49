using SimGraph.Rules.Stops.Evidence;
using SimGraph.Rules.Stops.Rules;

namespace SimGraph.Rules.Stops.Judging;

// "No work outlives its stop" is checked in four places: at the stop of an object or a host, at the end of a test, at the exit of a
// service, and at the restart in a trial. Each place only collects StopEvidence. This class alone decides what is a finding, how it ranks
// and what it is called, so that one leak reads the same everywhere.
//
// It works like the judge of requests. Each rule states a claim, and returns a breach of it. A breach is an error, unless one of the
// rule's doubts applies. The name of a method only makes it a candidate for a stop; its code says whether it waits.
/// <summary>Applies the rules for stops.</summary>
internal static class StopJudge
{
    /// <summary>Returns the gravest breach of a stop; null if it has none.</summary>
    public static StopRuling? Judge(StopEvidence stop) =>
        StopRules.All.Select(rule => Apply(rule, stop)).OfType<StopRuling>().MinBy(static ruling => ruling.Order);

    private static StopRuling? Apply(StopRule rule, StopEvidence stop) => rule.Check(stop) is { } breach
        ? new StopRuling(stop, rule, breach, rule.Doubts.FirstOrDefault(doubt => doubt.AppliesTo(stop, breach.Work)))
        : null;
}
