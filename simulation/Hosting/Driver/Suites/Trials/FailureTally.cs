using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Model.Suites;

namespace SimGraph.Hosting.Driver.Suites.Trials;

/// <summary>The runs in which one test has failed in one way.</summary>
/// <param name="Run">The first of them that is not unusual, or else the first.</param>
/// <param name="Result">The result of that run.</param>
/// <param name="Count">Their number.</param>
internal sealed record FailureTally(TestRun Run, TestRunResult Result, int Count = 1)
{
    /// <summary>Whether the run has a stall, or a time zone or culture of the seed.</summary>
    public bool IsUnusual { get; private init; } =
        TestEnvironment.Of(Run).IsAbroad || Result.Interruptions.Any(static interruption => interruption.Stall > TimeSpan.Zero);

    /// <summary>Whether it is an error whatever shrinking shows.</summary>
    public bool IsError => !IsUnusual && Result.Verdict != TestVerdict.Leak;

    /// <summary>Whether the test's own framework would report it too.</summary>
    public static bool IsVisible(TestVerdict verdict) => verdict is TestVerdict.Failed or TestVerdict.Hung;

    public bool IsSameAs(FailureTally other) =>
        (Result.Test, Result.Verdict, Result.Signature) == (other.Result.Test, other.Result.Verdict, other.Result.Signature);

    public FailureTally Plus(FailureTally later) => (IsUnusual && !later.IsUnusual ? later : this) with { Count = Count + later.Count };
}
