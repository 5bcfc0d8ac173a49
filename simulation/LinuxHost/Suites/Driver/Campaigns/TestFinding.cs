using SimGraph.Hosting.Driver.Builds;
using SimGraph.Hosting.Suites.Driver.Regressions;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Findings;
using SimGraph.Rules.Requests;
using SimGraph.Rules.Routes;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Hosting.Suites.Driver.Campaigns;

// What has failed is in the result of one run, and for a request in its RequestFinding. This record adds what only the campaign knows:
// how often the failure occurs, its smallest run, its recording, and whether the baseline accepts it.
/// <summary>One way in which a test fails.</summary>
/// <param name="Rank">How much it matters.</param>
/// <param name="Assembly">The file name of the test assembly, without its extension.</param>
/// <param name="Run">The first run that has shown it.</param>
/// <param name="Result">The result of that run; after shrinking, the described result of the smallest run.</param>
internal sealed record TestFinding(FindingRank Rank, string Assembly, TestRun Run, TestRunResult Result)
{
    /// <summary>The run that <see cref="Result"/> describes; null if the finding has not been shrunk.</summary>
    public TestRun? Smallest { get; init; }

    /// <summary>A run like <see cref="Smallest"/> that passes; null if none was searched for or found.</summary>
    public PassingTestRun? Passing { get; init; }

    /// <summary>The recording of the run that <see cref="Result"/> describes, for an error or a warning.</summary>
    public RunArtifact? Artifact { get; init; }

    /// <summary>The path of <see cref="Artifact"/>; null if it was not written.</summary>
    public string? Recording { get; init; }

    public SourceFiles Sources { get; init; } = new([]);

    public int Failures { get; init; }

    public int Runs { get; init; }

    /// <summary>The shortest stall that makes the test fail; null if it needs none.</summary>
    public TimeSpan? Margin { get; init; }

    /// <summary>The static field through which the tests of the run probably disturb each other; null if none is known.</summary>
    public string? Field { get; init; }

    /// <summary>The names of further tests that fail because of <see cref="Field"/>.</summary>
    public IReadOnlyList<string> OtherTests { get; init; } = [];

    /// <summary>Null unless a trial has broken a rule. It has all that reports say about the request.</summary>
    public RequestFinding? Request => Result.Finding;

    /// <summary>The trials of its requests from which its <see cref="Regression"/> may come, beside its own.</summary>
    public IReadOnlyList<FailedTrial> OtherTrials { get; init; } = [];

    /// <summary>Null until its campaign has ended, and if it needs no fault.</summary>
    public PrintedTest? Regression { get; init; }

    /// <summary>For a race or a deadlock between requests: the routes that have shown it.</summary>
    public IReadOnlyList<Route> RacingRoutes { get; init; } = [];

    /// <summary>The routes that have shown it; none if it is about a test.</summary>
    public IReadOnlyList<Route> Routes =>
        Request?.Routes ?? (Result is { Verdict: TestVerdict.ServerError, Http.Crashed: { } route } ? [route] : RacingRoutes);

    /// <summary>The path of the <c>.http</c> file that is its test; null if it has none, or that has not been written.</summary>
    public string? RequestFile { get; init; }

    /// <summary>The names of the tests after which this test passes, if it fails alone.</summary>
    public IReadOnlyList<string> Prerequisites { get; init; } = [];

    /// <summary>Whether the run fails in the same way in a new process; null if that was not tried.</summary>
    public bool? Repeats { get; init; }

    /// <summary>The command that repeats the run.</summary>
    public string Command { get; init; } = string.Empty;

    /// <summary>See <see cref="RequestFinding.IsInPackage"/>. It is then at most a minor warning.</summary>
    public bool IsInPackage { get; init; }

    /// <summary>Whether the baseline lists it.</summary>
    public bool IsAccepted { get; init; }

    /// <summary>Whether the <see cref="FailPolicy"/> treats it like an error.</summary>
    public bool IsForbidden { get; init; }

    /// <summary>Whether the <see cref="FailPolicy"/> lets it pass, although it is an error.</summary>
    public bool IsTolerated { get; init; }

    /// <summary>The further errors that it stands for in a report. See <see cref="ColumnGroups"/>.</summary>
    public IReadOnlyList<TestFinding> SameColumn { get; init; } = [];

    /// <summary>The error with an assumption in whose place this witnessed one is shown. A baseline may list either.</summary>
    public TestFinding? Displaced { get; init; }

    /// <summary>Null unless it is an error.</summary>
    public ErrorBasis? Basis => Rank == FindingRank.Error ? TestBasis.Of(Result) : null;

    /// <summary>Whether it is an error that rests on an assumption.</summary>
    public bool IsAssumed => Basis is { IsWitnessed: false };

    /// <summary>Whether the time has ended before it was shrunk.</summary>
    public bool IsUnreviewed { get; init; }

    /// <summary>For a test that always fails: the differences between the simulator and a real machine that it meets.</summary>
    public IReadOnlyList<string> Differences { get; init; } = [];

    /// <summary>Null until its campaign has ended.</summary>
    public FindingContext? Context { get; init; }

    /// <summary>Its key in <see cref="FindingContext.Others"/>.</summary>
    public string Key => SafeText.Of($"{Rank} {Result.Signature}");

    /// <summary>The name of the test that it is about.</summary>
    public string Test => Result.Test ?? (Run.Tests is [.., { } last] ? last.Name : Finding.AnySubject);

    /// <summary>Its signature, followed by those that count as the same finding.</summary>
    public IReadOnlyList<string> Signatures =>
    [
        .. Request is { SharesCause: true, Verdict: var own } ? [$"{own.Cause} in {own.Columns.Concat(own.Tables).First()}"] : (string[])[],
        .. (Request?.Verdict.OtherCauses ?? Result.Stop?.OtherSignatures ?? []).Prepend(Result.Signature)
            .SelectMany(static signature => new[] { signature, Route.WithoutSelectors(signature) }.Distinct()),
    ];

    /// <summary>Whether it is about a route, whichever test has sent the request.</summary>
    public bool IsOfRequest => Result.Verdict == TestVerdict.Request || Run.IsSimultaneous;

    public bool FailsCommand => !IsAccepted && !IsTolerated && (Rank == FindingRank.Error || IsForbidden);

    /// <summary>Whether the report only counts it.</summary>
    public bool IsMinor => (IsInPackage || Result is { IsHarmless: true } or { Finding.Verdict.IsMinor: true }) && !IsForbidden;

    /// <summary>Sorts the findings that are most likely to fail on a real machine first.</summary>
    public (FindingRank, bool, bool, bool, TimeSpan) Order =>
        (Rank, IsAssumed, Result.Verdict == TestVerdict.Leak, Result.Verdict == TestVerdict.DataRace, Margin ?? TimeSpan.MaxValue);

    /// <summary>Whether it stands for the trials that have failed with a cause.</summary>
    public bool Explains(string? cause)
    {
        if (Request is { } request)
        {
            return request.Causes.Contains(cause) || SameColumn.Any(other => other.Explains(cause));
        }

        return Run is { Job: ConfirmJob, IsSimultaneous: false } && Result.Signature == cause;
    }

    /// <summary>Whether it shows the same late work as the finding of a restart. The stop at the end of a test has more detail.</summary>
    public bool ShowsStopOf(TestFinding searched)
    {
        if (searched.Request is not { Verdict.Rule: UncleanStop, Result.Stop: { } restart } || Result.Stop is not { } stop)
        {
            return false;
        }

        bool isAsGrave = (Rank, IsAssumed).CompareTo((searched.Rank, searched.IsAssumed)) <= 0;
        return isAsGrave && stop.Classes.Contains((restart.Awaited ?? restart.Active)?.Class);
    }

    /// <summary>Adds its <see cref="Context"/>.</summary>
    /// <param name="all">The findings of its campaign.</param>
    /// <param name="coverage">The routes of its campaign.</param>
    /// <param name="sendersOf">Returns the <see cref="FindingContext.Senders"/> of a route.</param>
    /// <param name="sameColumn">The other errors that reports join with it.</param>
    public TestFinding Among(
        IEnumerable<TestFinding> all, IEnumerable<RouteCoverage> coverage, Func<Route, IEnumerable<string>> sendersOf,
        params TestFinding[] sameColumn)
    {
        var own = FindingContext.Of(Run);
        Route[] routes =
            [.. sameColumn.Prepend(this).SelectMany(static one => FindingContext.Of(one.Run).Routes.Concat(one.Routes)).Distinct()];

        // A defect of background work shows at whichever route is searched first.
        bool IsNeighbor(TestFinding other) => routes is [] ? other.Test == Test
            : other.Routes.Intersect(routes).Any() || other.Run.Confirmation?.Trial is { IsBackground: true };

        IEnumerable<TestFinding> others = all.Where(other => IsNeighbor(other) && other.Key != Key).DistinctBy(static other => other.Key);
        IEnumerable<CoverageGap> gaps = coverage.Where(route => routes.Contains(route.Route)).SelectMany(static route => route.Gaps);
        FindingContext context = own with
        {
            Routes = routes,
            SameColumn = sameColumn is [] ? null : [.. sameColumn.Select(static one => one.Result.Signature)],
            NeedsOtherTests = own.NeedsOtherTests || sameColumn.Any(static one => FindingContext.Of(one.Run).NeedsOtherTests),
            Senders = [.. routes.SelectMany(sendersOf).Distinct()],
            Failures = Failures,
            Runs = Runs,
            Others = others.ToDictionary(static other => other.Key, static other => other.Failures),
            Gaps = [.. gaps.Select(static gap => SafeText.Of(gap.Reason)).Distinct()],
        };
        return this with { Context = context };
    }
}
