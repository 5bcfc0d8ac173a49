using SimGraph.Rules.Calls;
using SimGraph.Rules.Comparison;
using SimGraph.Rules.Doubts;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Requests;

/// <summary>All rules. If a trial breaks several, the first error counts, or else the first warning.</summary>
internal static class RequestRules
{
    private static readonly RequestRule OfReplicas = new SingleInstance();
    private static readonly RequestRule OfCaches = new StaleRead(), OfCacheKeys = new IncompleteCacheKey();
    private static readonly RequestRule OfWorkers = new WorkerEnds();

    private static readonly RequestRule[] OfUndisturbed = [new SkippedRows(), new ExpiredToken(), new TimeDependence(), new EarlyRequest()];

    private static readonly RequestRule[] OfOneHost =
    [
        new HostStops(),
        new Hang(),
        new SlowCall(),
        new LateUse(),
        new DuplicateDelivery(),
        new NoRecovery(),
        new ExceededLimit(),
        new MissedJob(),
        new LostUpdate(),
        new DoubleUpdate(),
        new DuplicateRow(),
        new DuplicateCall(),
        new PartialWrite(),
        new FailedRead(),
        new LostWrite(),
        new LostWork(),
        new StuckWork(),
        new VolatileWork(),
        new WriteSkew(),
        new DoubleUse(),
        new UnhandledConflict(),
        new ConflictingAnswers(),
        new CrossedAnswers(),
        new UnsafeRepetition(),
        new IgnoredFailure(),
        new FallbackValue(),
        new UnrelatedException(),
        new ResourceLeak(),
        new UncleanStop(),
        new WrongStatus(),
    ];

    public static IReadOnlyList<RequestRule> All { get; } =
        [.. OfOneHost, .. OfUndisturbed, OfReplicas, OfCaches, OfCacheKeys, OfWorkers];

    /// <summary>The doubts of all rules, sorted by name.</summary>
    public static IReadOnlyList<Doubt> Doubts { get; } =
    [
        .. All.SelectMany(static rule => rule.Doubts).Concat(SharedDoubts.OfAllRules)
            .DistinctBy(static doubt => doubt.Name).OrderBy(static doubt => doubt.Name, StringComparer.Ordinal),
    ];

    /// <summary>Returns null if the trial breaks no rule.</summary>
    public static Ruling? Check(Evidence evidence) =>
        evidence.Trial.Trial.UsesReplica ? Apply(OfReplicas, evidence) : CheckAsOneHost(evidence);

    /// <summary>Judges a trial as if one host had served all of its requests.</summary>
    public static Ruling? CheckAsOneHost(Evidence evidence)
    {
        // A further request is judged in place of its trial. Other trials show what the same actors do to the rows.
        RequestRule? ofFurtherRequest = evidence.Trial.Trial.FurtherRequest switch
        {
            FurtherRequest.None => null,
            FurtherRequest.RequestReads => OfCaches,
            FurtherRequest.PartnerReads => OfCacheKeys,
            _ => OfWorkers,
        };
        if (ofFurtherRequest is not null)
        {
            return Apply(ofFurtherRequest, evidence);
        }

        // EF Core's InMemory provider keeps a part of a save that meets a conflict, which no real database does.
        if (evidence.Overlap is { HasRefusal: true } && evidence.FaultedCall?.Protocol == CallProtocol.InMemory)
        {
            return null;
        }

        RequestRule[] rules = evidence.Kind is UndisturbedTrial ? OfUndisturbed : OfOneHost;
        Ruling[] rulings = [.. rules.Select(rule => Apply(rule, evidence)).OfType<Ruling>()];

        // The first error names the finding. If a later error has a witness, and so needs no assumption, the finding must still say that.
        string? witness = rulings.Select(static ruling => ruling.Witness).OfType<string>().FirstOrDefault();
        return rulings.MinBy(static ruling => (!ruling.IsError, ruling.IsMinor)) is { } first ? first with { Witness = witness } : null;
    }

    private static Ruling? Apply(RequestRule rule, Evidence evidence) =>
        rule.Check(evidence) is { } breach ? Ruling.Of(rule, breach, evidence) : null;
}
