using SimGraph.Hosting.Suites.Model;

namespace SimGraph.Hosting.Suites.Driver.Campaigns.Series;

/// <summary>The runs in which one test has failed in one way.</summary>
/// <param name="Run">The first of them that is not unusual, or else the one with the smallest margin, or the first.</param>
/// <param name="Result">The result of that run.</param>
/// <param name="Count">Their number.</param>
internal sealed record FailureTally(TestRun Run, TestRunResult Result, int Count = 1)
{
    /// <summary>Whether the run delays a thread, or has a time zone or culture that the seed has chosen.</summary>
    public bool IsUnusual { get; private init; } =
        TestEnvironment.Of(Run).IsAbroad || Result.Interruptions.Any(static interruption => interruption.Stall > TimeSpan.Zero);

    /// <summary>The longest stall of the run; null if it has none.</summary>
    public TimeSpan? Stall => Result.Interruptions.Max(static one => one.Stall > TimeSpan.Zero ? one.Stall : (TimeSpan?)null);

    /// <summary>Whether it is an error whatever shrinking shows.</summary>
    public bool IsError => Result.Finding?.Verdict.IsError ?? (!IsUnusual && !Result.IsMereWarning);

    /// <summary>Whether the test's own framework would report it too.</summary>
    public static bool IsVisible(TestVerdict verdict) => verdict is TestVerdict.Failed or TestVerdict.Hung;

    public bool IsSameAs(FailureTally other) =>
        (Result.Test, Result.Verdict, Result.Signature) == (other.Result.Test, other.Result.Verdict, other.Result.Signature);

    public FailureTally Plus(FailureTally later) => (later.ShowsMoreThan(this) ? later : this) with { Count = Count + later.Count };

    private bool ShowsMoreThan(FailureTally other)
    {
        if (Result.IsHarmless != other.Result.IsHarmless)
        {
            return other.Result.IsHarmless;
        }

        bool hasSmallerMargin = Run.Interruptions is not null && Stall < other.Stall;
        bool isMoreUsual = other.IsUnusual && !IsUnusual;
        bool isMoreCertain = other.Result.MayDependOnSubstitution && IsError;
        return hasSmallerMargin || isMoreUsual || isMoreCertain;
    }
}
