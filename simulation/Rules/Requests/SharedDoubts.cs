using SimGraph.Rules.Comparison;
using SimGraph.Rules.Doubts;

namespace SimGraph.Rules.Requests;

/// <summary>The lists of doubts that several rules have in common. In each, the most specific doubt comes first.</summary>
internal static class SharedDoubts
{
    /// <summary>These depend on the test, or on the kind of request or store, and not on what is wrong.</summary>
    public static IReadOnlyList<Doubt> OfAllRules { get; } =
    [
        new ShortCalls(), new OneInstance(), new EditedRows(), new SoftLimit(), new SkippedTransaction(), new AbruptEnd(),
        new CaughtFailure(), new OptionalQuery(), new ExpiringKey(),
    ];

    /// <summary>For every <see cref="Harm.Conflict"/>, so that the rules about overlaps agree on what is an error.</summary>
    public static IReadOnlyList<Doubt> OfConflicts { get; } =
    [
        new LogTable(), new PeriodicWork(), new JobInProgress(), new Toggle(), new ReportedFailure(), new FailureRecord(),
        new ValidAlternative(),
        new WriteCounter(), new LookupCall(),
    ];

    /// <summary>For the changes that a failed request leaves.</summary>
    public static IReadOnlyList<Doubt> OfRemains { get; } =
    [
        new Compensation(), new FailureRecord(), new LaterCompletion(), new LockExpires(), new ReportedFailure(), new OptionalCall(),
    ];

    /// <summary>For work that a new host does not complete.</summary>
    public static IReadOnlyList<Doubt> OfUnfinishedWork { get; } =
    [
        new StoredFailure(), new ReportedFailure(), new WriteCounter(), new ValidAlternative(), new OptionalTimestamp(), new LaterCleanup(),
        new LookupCall(), new TestDouble(),
    ];
}
