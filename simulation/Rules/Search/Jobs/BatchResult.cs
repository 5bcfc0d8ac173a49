using SimGraph.Rules.Calls;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Search.Jobs;

/// <summary>What a batch has done for a request. The first screening of that request alone decides whether it counts.</summary>
/// <param name="Cleared">The trials that have passed.</param>
/// <param name="Derived">See <see cref="ScreenJob.Derived"/>.</param>
/// <param name="Outline">The statuses, calls and changed columns of the request without a fault, and the writes of consumers.</param>
/// <param name="Gaps">The gaps of its item.</param>
internal sealed record BatchResult(
    IReadOnlyList<EarlierTrial> Cleared, IReadOnlyList<RequestTrial> Derived, string Outline, IReadOnlyList<CoverageGap> Gaps)
{
    public static BatchResult Of(ScreenReport item, IEnumerable<TrialResult> cleared) =>
        new([.. cleared.Select(EarlierTrial.Of)], [.. item.Derived.Where(static one => one.Partner is null)], OutlineOf(item), item.Gaps);

    /// <summary>
    /// After other tests, a payment may have found its order paid already, so that the batch has checked another path. And a further gap
    /// may come from those tests or from a trial, such as a fake that only a catch block calls. In both cases the trials are repeated.
    /// </summary>
    public bool AppliesTo(ScreenReport alone) => Outline == OutlineOf(alone) && Gaps.All(alone.Gaps.Contains);

    // Keys and values are left out, because they depend on the tests that have run before.
    private static string OutlineOf(ScreenReport report)
    {
        // Unlike the first execution, the first sequence has warm caches in both runs.
        return string.Join('\n', report.References.Take(2).Last().Outcomes().SelectMany(PartsOf));

        static IEnumerable<string> PartsOf(RequestOutcome outcome) =>
        [
            $"{outcome.Status}",
            .. outcome.CallsOf(CallOwners.Request).Select(static call => call.Name),
            .. IdleChange.In(outcome).Select(static change => $"{change.Kind} {change.Name}").Order(StringComparer.Ordinal),
            .. ConsumerWritesOf(outcome).Select(static call => call.Name).Distinct().Order(StringComparer.Ordinal),
        ];

        // A batch also tries redeliveries, so consumers must make the same writes.
        static ObservedCall[] ConsumerWritesOf(RequestOutcome outcome) =>
            outcome.Calls.Any(static call => call.IsDelivery()) ? LaterWork.WritesOf(outcome) : [];
    }
}
