using SimGraph.Hosting.Requests.Calls;
using SimGraph.Hosting.Requests.Comparison;
using SimGraph.Hosting.Requests.Effects;
using SimGraph.Hosting.Requests.Judging;
using SimGraph.Hosting.Requests.Outcomes;
using SimGraph.Hosting.Requests.Trials;
using SimGraph.Hosting.Requests.Trials.Caches;

namespace SimGraph.Hosting.Requests.Rules;

/// <summary>All rules. If a trial breaks several, the first error counts, or else the first warning.</summary>
internal static class RequestRules
{
    private static readonly RequestRule OfReplicas = new SingleInstance();
    private static readonly RequestRule OfCaches = new StaleRead();

    private static readonly RequestRule[] OfOneHost =
    [
        new HostStops(),
        new Hang(),
        new WorkerEnds(),
        new SlowCall(),
        new DuplicateDelivery(),
        new NoRecovery(),
        new LostUpdate(),
        new DoubleUpdate(),
        new DuplicateRow(),
        new DuplicateCall(),
        new PartialWrite(),
        new LostWrite(),
        new LostWork(),
        new StuckWork(),
        new VolatileWork(),
        new WriteSkew(),
        new DoubleUse(),
        new UnhandledConflict(),
        new ConflictingAnswers(),
        new IgnoredFailure(),
        new FallbackValue(),
        new UnrelatedException(),
        new ResourceLeak(),
        new UncleanStop(),
        new WrongStatus(),
    ];

    public static IReadOnlyList<RequestRule> All { get; } = [.. OfOneHost, OfReplicas, OfCaches];

    public static (RequestRule Rule, Judgement Judgement) Check(Evidence evidence) =>
        evidence.Trial.Trial.Kind.UsesReplica ? (OfReplicas, OfReplicas.Check(evidence)) : CheckOneHost(evidence);

    public static (RequestRule Rule, Judgement Judgement) CheckOneHost(Evidence evidence) => evidence.Trial.Trial.Kind is CachedReadTrial
        ? (OfCaches, OfCaches.Check(evidence))
        : OfOneHost.Select(rule => (Rule: rule, Judgement: Check(rule, evidence)))
            .MinBy(static one => (!one.Judgement.IsError, one.Judgement.IsSound, one.Judgement.IsMinor));

    // HTTP lets clients repeat or omit a query, so its changes cannot be essential, unless a repetition is refused.
    private static Judgement Check(RequestRule rule, Evidence evidence)
    {
        Judgement judgement = WeighTest(WeighCrash(rule.Check(evidence), evidence), rule, evidence);
        bool isOptional = evidence.Expected.IsQuery && evidence.Expected.Orders.All(static one => Statuses.IsSuccess(one.Second!.Status));
        if (!isOptional || judgement.Difference.IsEmpty)
        {
            return judgement;
        }

        // Such a count of reads is wrong after each repetition anyway.
        Effect difference = judgement.Difference;
        bool countsReads = difference.Has(part => evidence.Once.At(part).Any(static usual => usual.Growth == 1))
            && !difference.Has(static part => part.IsCall || part.IsDeletion);
        return judgement.Unless(isDoubtful: true, "the changes of this query are optional") with { IsMinor = countsReads };
    }

    // An error handler that compensates is work in memory. Only a client that is refused for good shows more than its loss.
    private static Judgement WeighCrash(Judgement judgement, Evidence evidence) => judgement.Unless(
        evidence.Trial is { Trial.Kind: CrashTrial, Second: not null }
            && (!evidence.StaysRefused || evidence.Expected.Alone.MissingGuard is not null),
        "a crash may leave these changes");

    /// <summary>Considers what the test has replaced, or does not show.</summary>
    private static Judgement WeighTest(Judgement judgement, RequestRule rule, Evidence evidence)
    {
        // The InMemory provider keeps a part of a save that meets a conflict.
        if (evidence.Overlap is { HasRefusal: true } && evidence.Struck?.Protocol == CallProtocol.InMemory)
        {
            return Judgement.Sound;
        }

        string? guard = evidence.Expected.Alone.MissingGuard;
        bool overlaps = evidence.Overlap is not null;
        return judgement
            .Unless(guard is not null && (overlaps || rule is PartialWrite), guard!)
            .Unless(evidence.Trial.First.MayHaveNotified && (overlaps || rule is LostWrite), "the handler reports what it has caught");
    }
}
