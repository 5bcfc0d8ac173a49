using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Driver.Failures;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Routes;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Hosting.Suites.Driver.Fixes;

/// <summary>
/// Decides whether a finding of tests is fixed. An edit moves the calls and switch points to which a recorded run is tied, so this
/// searches the request or explores the tests again.
/// </summary>
/// <param name="known">The finding.</param>
/// <param name="assembly">The current build of its tests.</param>
/// <param name="options">The jobs and the accepted tables.</param>
internal sealed class TestFixCheck(KnownFailure known, ITestAssembly assembly, SuiteOptions options)
{
    private const int SeedsMax = 20_000;

    // An older recording has no rate, and gets about a thousand seeds.
    private const int AssumedRunsPerFailure = 50;

    private static readonly TimeSpan TimeForSchedules = TimeSpan.FromMinutes(1);

    private readonly FindingContext _before = known.Context;

    /// <summary>Receives the progress of its searches.</summary>
    public Action<SuiteProgress>? Progress { get; init; }

    /// <exception cref="UsageException">The tests cannot be listed.</exception>
    public FixAnswer Run(CancellationToken cancellation)
    {
        ILookup<string, TestMethod> listed = SuiteCampaign.List(assembly, cancellation).ToLookup(static test => test.Name);
        if (known.Tests.FirstOrDefault(name => !listed.Contains(name)) is { } gone)
        {
            return FixAnswer.CannotTell($"the test {gone} no longer exists.");
        }

        TestMethod[] tests = [.. known.Tests.Select(name => listed[name].First())];
        return known.IsSwept ? SweepRequest(listed, cancellation)
            : RepeatRun(tests, cancellation) ?? SearchSchedules(cancellation) ?? ExploreTests(cancellation);
    }

    private static FixAnswer StillFails(string reason, TestFinding found) =>
        FixAnswer.StillFails(reason, TestResults.ClassOf(found.Result.Verdict)) with { Found = found };

    // Keeping tests apart, or fixing their order, is a repair too.
    private static bool CanOccur(TestRun run) => run.IsParallel
        ? run.Tests.Select(static test => test.ParallelGroup).OfType<string>().Distinct().Count() == run.Tests.Count
        : !run.Tests.Any(static test => test.IsOrdered);

    // A request that is refused for a missing login, or after a refused preparation, has not come as far as the one that got status 500.
    private static FixAnswer JudgeStatus(Route route, HttpReport sent)
    {
        int[] statuses = [.. from answer in sent.Answers where route.Includes(answer.Route) select answer.Status];
        bool isPrepared =
            sent.Subject is null || sent.Answers.All(answer => route.Includes(answer.Route) || Statuses.IsSuccess(answer.Status));
        bool isHandled = statuses is not []
            && statuses.All(static status => status is not (Statuses.Unauthorized or Statuses.Forbidden or >= RequestOutcome.Threw));
        return isPrepared && isHandled && sent.Answers.All(static answer => answer.Status != RequestOutcome.Hung)
            ? FixAnswer.Fixed($"{route} now answers with status {string.Join(" and ", statuses.Distinct())}.")
            : FixAnswer.CannotTell($"the request to {route} is no longer handled. {string.Join(' ', sent.Problems)}".TrimEnd());
    }

    /// <summary>Runs the tests with these names, or all tests for null.</summary>
    private SuiteReport Explore(SuiteOptions campaign, IReadOnlyList<string>? tests, CancellationToken cancellation)
    {
        campaign = campaign with { Selects = test => tests is null || tests.Contains(test.Name) };
        SuiteReport report = new SuiteCampaign(assembly, campaign, TimeProvider.System, Progress).Run(cancellation);
        cancellation.ThrowIfCancellationRequested();
        return report;
    }

    private FixAnswer SweepRequest(ILookup<string, TestMethod> listed, CancellationToken cancellation)
    {
        string[] patterns = [.. _before.Routes.Select(static route => route.ToString())];
        SuiteOptions search = options with { InjectsFaults = true, OnlyTrials = true, Seeds = 0, Routes = patterns };
        string[] tests = [.. known.Tests.Union(_before.Senders)];
        SuiteReport report = Explore(search, _before.NeedsOtherTests ? null : tests, cancellation);

        // A further sender may have a new name, or need the data of other tests.
        if (!_before.NeedsOtherTests && JudgeTests(report, tests.Except(known.Tests)) is not null)
        {
            report = Explore(search, tests: null, cancellation);
        }

        IReadOnlyList<RouteCoverage> coverage = report.Search!.Coverage;
        IReadOnlyList<Route> routes = known.RoutesAmong(from route in coverage where route.IsReached select route.Route);
        TestFinding[] findings = [.. report.Findings.Where(found => known.Is(found) || found.Routes.Intersect(routes).Any())];
        FixAnswer ofKnown = JudgeTests(report, tests.Where(listed.Contains))
            ?? (_before.IsSimultaneous ? JudgeCopies(routes, report.Search) : JudgeCoverage(routes, coverage));
        FixAnswer answer = JudgeFindings(findings, ofKnown) ?? ofKnown;
        return answer with { Others = Array.FindAll(findings, found => found != answer.Found) };
    }

    private FixAnswer? RepeatRun(TestMethod[] tests, CancellationToken cancellation)
    {
        TestRun? run = known.Run is null ? null : known.Run with { Tests = tests };
        if (run is null || !CanOccur(run))
        {
            return null;
        }

        string name = Path.GetFileNameWithoutExtension(assembly.Path);
        var found = new TestFinding(FindingRank.Error, name, run, assembly.Run(run, cancellation));
        if (run is { Seed: TestRun.QuietSeed, NeedsRecording: false } && (_before.Routes, found.Result.Http) is ([var route], { } sent)
            && !route.Includes(sent.Crashed ?? Route.None))
        {
            return JudgeStatus(route, sent);
        }

        if (!found.Result.IsFailure || !known.Is(found) || !FindingReview.Repeats(assembly, found, cancellation))
        {
            return null;
        }

        return StillFails("the recorded run fails as before.", FindingReview.Shrink(assembly, found, options, cancellation));
    }

    // Random seeds may never hit the schedule that the search with a preemption bound has found, so that search is repeated. Seeds follow
    // it, because after an edit the failure may need more preemptions.
    private FixAnswer? SearchSchedules(CancellationToken cancellation)
    {
        if (known.Run?.Preemptions is not { } bound)
        {
            return null;
        }

        SuiteOptions search = options with { Preemptions = bound, Seeds = null, Time = TimeForSchedules };
        SuiteReport report = Explore(search, known.Tests, cancellation);
        FixAnswer? answer = JudgeFindings([.. report.Findings]) ?? JudgeTests(report, known.Tests);
        if (answer is null && report.Tests.Any(test => test.Schedules?.Covers(bound) != true))
        {
            return FixAnswer.CannotTell($"the test has not finished the bound {bound}, within which it failed.");
        }

        return answer;
    }

    private FixAnswer ExploreTests(CancellationToken cancellation)
    {
        CleanSeeds seeds = _before.Failures > 0 ? new(_before.Failures, _before.Runs, SeedsMax) : new(1, AssumedRunsPerFailure, SeedsMax);
        bool needsFaults = known.Run is { Faults: not [] };
        var longestStall = new FailPolicy { Margin = known.Run?.Interruptions?.Max(static one => (TimeSpan?)one.Stall) };
        SuiteOptions campaign = options with { Seeds = seeds.Count, InjectsFaults = needsFaults, FailOn = longestStall };
        SuiteReport report = Explore(campaign, known.Tests, cancellation);
        TestFinding[] findings = [.. report.Findings];
        FixAnswer? answer = JudgeFindings(findings) ?? JudgeTests(report, known.Tests);
        if (answer is null && needsFaults && report.Tests.All(static test => test.Faults.Tried == 0))
        {
            answer = FixAnswer.CannotTell("no fault was injected between the services of the test.");
        }

        long runs = report.Tests.Sum(static test => (long)test.Runs + test.Faults.Runs) + report.CombinedRuns;
        answer ??= runs == 1 ? FixAnswer.Fixed("the test passes, and uses nothing that a seed can vary.")
            : seeds.AnswerAfter($"none of {runs} runs shows it");
        return answer with { Others = Array.FindAll(findings, found => found != answer.Found) };
    }

    private FixAnswer? JudgeFindings(TestFinding[] findings, FixAnswer? ofKnown = null)
    {
        if (Array.Find(findings, known.Is) is { } same)
        {
            string? rank = same.Rank == FindingRank.Warning ? ", as a warning" : null;
            return same.Repeats == false
                ? FixAnswer.CannotTell("a new search has found it again, but a new process does not repeat it.") with { Found = same }
                : StillFails($"a new search has found it again{rank}.", same);
        }

        if (Array.Find(findings, known.StandsFor) is { } joined)
        {
            return StillFails($"another error about the same column remains: {joined.Result.Signature}.", joined);
        }

        TestFinding[] suspects = Array.FindAll(findings, MayBeAnotherForm);
        if (Array.Find(suspects, found => found.Rank == FindingRank.Error && known.IsNew(found)) is { } error)
        {
            // A test ends at its first failure, so only the trials of a request can show that the known one is gone. And an error of
            // the same requests may be the known damage under another rule, for example after its exception has been swallowed.
            FixAnswer answer = StillFails($"a new error has taken its place: {error.Result.Signature}.", error);
            FixAnswer? shown = suspects.All(known.NeedsFurtherRoute) ? ofKnown : null;
            return answer with { OfKnown = shown ?? FixAnswer.CannotTell(answer.Reason) };
        }

        return suspects is [var other, ..]
            ? FixAnswer.CannotTell($"another finding may have the same cause: {other.Result.Signature}.") with { Found = other } : null;
    }

    private bool MayBeAnotherForm(TestFinding found)
    {
        if (found.Rank is not (FindingRank.Error or FindingRank.Warning) || found.Result.IsHarmless)
        {
            return false;
        }

        if (_before.IsSimultaneous != found.Run.IsSimultaneous)
        {
            return false;
        }

        // A race between two requests and a defect under a fault do not turn into each other.
        if (_before.IsOverlap is { } wasOverlap && found.Context!.IsOverlap != wasOverlap)
        {
            return false;
        }

        if (_before.Others is null || !_before.Others.TryGetValue(found.Key, out int failuresBefore))
        {
            return true;
        }

        // An error that was there before can take over the trials of this one, or end the test before this one occurs.
        return found.Rank == FindingRank.Error && (!known.IsSwept || found.Failures > failuresBefore);
    }

    private static FixAnswer? JudgeTests(SuiteReport report, IEnumerable<string> tests)
    {
        foreach (string name in tests)
        {
            TestVerdict? verdict = report.Tests.FirstOrDefault(test => test.Test.Name == name)?.Quiet;
            if (verdict is not (TestVerdict.Passed or TestVerdict.Leak or TestVerdict.UnobservedException or TestVerdict.ServerError))
            {
                string problem = verdict == TestVerdict.Skipped ? "is skipped" : "does not pass even without faults and interruptions";
                TestFinding? found = report.Findings.FirstOrDefault(one => one.Test == name);
                return FixAnswer.CannotTell($"the test {name} {problem}.") with { Found = found };
            }
        }

        return null;
    }

    private static FixAnswer JudgeCopies(IReadOnlyList<Route> routes, RouteTotals search) =>
        routes.Except(search.SimultaneousRoutes).FirstOrDefault() is { } untried
            ? FixAnswer.CannotTell($"no simultaneous copy of {untried} has succeeded.")
            : FixAnswer.Fixed($"simultaneous copies of {string.Join(" and ", routes)} no longer show it.");

    private FixAnswer JudgeCoverage(IReadOnlyList<Route> routes, IReadOnlyList<RouteCoverage> coverage)
    {
        RouteCoverage[] states = [.. routes.Select(name => coverage.FirstOrDefault(one => one.Route == name) ?? new RouteCoverage(name))];
        if (states is [])
        {
            return FixAnswer.CannotTell("its route is not known.") with { NeedsMoreRuns = true };
        }

        if (Array.Find(states, static route => !route.IsReached) is { } unreached)
        {
            return FixAnswer.CannotTell($"its test no longer reaches {unreached.Route}.");
        }

        if (Array.Find(states, route => route.Gaps.Any(MayHideIt)) is { } partial)
        {
            CoverageGap gap = partial.Gaps.First(MayHideIt);
            return FixAnswer.CannotTell($"{partial.Route} is only partly checked. {gap.Reason} {gap.Remedy}");
        }

        if (Array.Find(states, static route => route.Trials == 0) is { } untried)
        {
            return FixAnswer.CannotTell($"no fault was injected into {untried.Route}.");
        }

        string subject = routes is [var only] ? $"{only} was" : $"{string.Join(" and ", routes)} were";
        int trials = states.Sum(static route => route.Trials);
        return FixAnswer.Fixed($"{subject} tried again at every call, and none of {trials} trials shows it.");
    }

    private bool MayHideIt(CoverageGap gap) =>
        gap.Kind is GapKind.Unreadable or GapKind.Unfinished || !_before.Gaps.Contains(SafeText.Of(gap.Reason));
}
