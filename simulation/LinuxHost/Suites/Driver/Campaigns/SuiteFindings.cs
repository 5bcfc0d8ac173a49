using SimGraph.Hosting.Suites.Driver.Campaigns.Series;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Reports;

namespace SimGraph.Hosting.Suites.Driver.Campaigns;

// One defect shows in many series. A test that fails alone also fails in every combination with others, and one static field can disturb
// ten tests. So a failure is reported in its simplest setting, and dropped from the others: alone before together, and without faults
// before with them. RequestCauses does the same for the trials of requests.
/// <summary>Turns the failures of a campaign's series into findings, each cause once.</summary>
internal static class SuiteFindings
{
    /// <summary>Returns the findings by rank. A failure with a stall is a warning until shrinking shows that it needs none.</summary>
    public static TestFinding[] Of(string assembly, SoloSeries[] tests, RunSeries[] combined, IReadOnlyList<SharedField> fields)
    {
        ILookup<TestMethod, PrerequisiteSeries> prerequisites =
            combined.OfType<PrerequisiteSeries>().ToLookup(static series => series.Test);
        IEnumerable<TestFinding> alone = tests.Where(static test => test.Quiet is not null)
            .SelectMany(test => Alone(assembly, test, prerequisites[test.Test].FirstOrDefault()?.Prerequisites));
        IEnumerable<TestFinding> together = Together(assembly, tests, [.. combined.OfType<CombinedSeries>()], fields);
        return
        [
            .. alone.Concat(together).Concat(UnderFaults(assembly, tests, combined)).Concat(Races(assembly, tests, combined))
                .OrderBy(static finding => finding.Order),
        ];
    }

    private static TestFinding OfRace(string assembly, TestRun run, RaceWarning race)
    {
        var result = new TestRunResult { IsHarmless = race.Kind == RaceKind.Publication };
        return new TestFinding(FindingRank.Warning, assembly, run, result.WithRace(race, run.Tests[^1].Name));
    }

    // One field is one warning, whichever tests use it. A test that fails has a more useful finding already.
    private static IEnumerable<TestFinding> Races(string assembly, SoloSeries[] tests, RunSeries[] combined)
    {
        RunSeries[] all = [.. tests, .. combined];
        var failing = all.SelectMany(static series => series.Failures).Where(static failure => failure.Result.Verdict != TestVerdict.Leak)
            .Select(static failure => failure.Result.Test).ToHashSet();
        IEnumerable<TestFinding> warnings =
            from series in all
            from seen in series.Races.Groups
            where !seen.First.NeedsRecording || seen.First.Preemptions is not null
            where !seen.First.Tests.Any(test => failing.Contains(test.Name))
            orderby seen.Race.Kind, seen.First.Tests.Count, !seen.Race.HasBothStacks
            select OfRace(assembly, seen.First, seen.Race) with { Failures = seen.Runs, Runs = series.Runs };
        return warnings.GroupBy(static warning => warning.Result.Signature).Select(static same => same.First() with
        {
            OtherTests = [.. same.Skip(1).Where(static one => one.Run.Tests is [_]).Select(static one => one.Result.Test!)],
        });
    }

    private static IEnumerable<TestFinding> UnderFaults(string assembly, SoloSeries[] tests, RunSeries[] all) =>
        from series in all.OfType<FaultSeries>()
        join solo in tests on series.Test equals solo.Test
        from failure in series.Failures
        where !solo.Failures.Any(alone => alone.IsSameAs(failure) && (alone.IsError || !failure.IsError))
        select Finding(assembly, failure, series.Runs);

    private static IEnumerable<TestFinding> Alone(string assembly, SoloSeries test, IReadOnlyList<TestMethod>? prerequisites)
    {
        IEnumerable<TestFinding> flaky = test.Failures.Where(failure => !test.Failures.Any(other => Outweighs(other, failure)))
            .Select(failure => Finding(assembly, failure, test.Runs));
        if (test.Quiet!.AsReported() is { Verdict: TestVerdict.NotSimulated } reported)
        {
            var quiet = new TestRun([test.Test], TestRun.QuietSeed);
            var listed = new TestFinding(FindingRank.NotSimulated, assembly, quiet, reported with { Test = test.Test.Name }) { Runs = 1 };
            return test.Quiet.HasPassed ? [listed, .. flaky] : [listed];
        }

        if (!test.AlwaysFails)
        {
            return flaky;
        }

        TestFinding always = Finding(assembly, test.Failures[0], test.Runs) with { Failures = test.Runs };
        if (always.Result.Stop is not null)
        {
            // The test is right to fail: a stop hangs, and its cause is known.
            return [always with { Rank = FindingRank.Error }];
        }

        string[] differences = test.PassesAbroad ? [KnownDifferences.Region] : [];
        prerequisites ??= test.Predecessors is [_, ..] ? test.Predecessors : null;
        return prerequisites is null ? [always with { Rank = FindingRank.AlwaysFails, Differences = differences }]
            : test.Test.IsOrdered ? []
            : [always with { Rank = FindingRank.Error, Prerequisites = [.. prerequisites.Select(static other => other.Name)] }];
    }

    private static IEnumerable<TestFinding> Together(
        string assembly, SoloSeries[] tests, RunSeries[] all, IReadOnlyList<SharedField> fields)
    {
        var alone = tests.SelectMany(static test => test.Failures.Select(failure => (test.Test.Name, failure.Result.Signature)))
            .ToHashSet();

        // An assertion belongs to its test. A leak or a failed task of one test may be noticed at the end of another.
        bool IsShownAlone(FailureTally failure) => failure.Run.Tests.Any(test =>
            (test.Name == failure.Result.Test || failure.Result.Verdict != TestVerdict.Failed)
            && alone.Contains((test.Name, failure.Result.Signature)));

        // One test that several others disturb is one finding, and so are several tests that one field disturbs.
        return all.SelectMany(series => series.Failures.Where(failure => !IsShownAlone(failure)).Select(failure => (series, failure)))
            .OrderBy(static one => (!one.failure.IsError, one.failure.Run.IsParallel, one.failure.Run.Tests.Count))
            .GroupBy(static one => one.failure.Result.Test!)
            .OrderBy(static victim => victim.Key, StringComparer.Ordinal)
            .Select(victim => (Failures: victim, Field: FieldOf(victim.First().failure, fields)))
            .GroupBy(static victim => (victim.Field, victim.Field is null ? victim.Failures.Key : null))
            .Select(cause =>
            {
                (RunSeries Series, FailureTally Failure)[] all = [.. cause.SelectMany(static victim => victim.Failures)];
                FailureTally shown = all.Select(static one => one.Failure)
                    .MinBy(static one => (!one.IsError, IsAssumed(one), one.Run.IsParallel))!;
                FailureTally simplest = all.Select(static one => one.Failure).MinBy(static one => (!one.IsError, one.Run.IsParallel))!;
                return Finding(assembly, shown, all.Select(static one => one.Series).Distinct().Sum(static series => series.Runs)) with
                {
                    Failures = all.Sum(static one => one.Failure.Count),
                    Displaced = shown == simplest ? null : Finding(assembly, simplest, runs: 0),
                    Field = cause.Key.Field,
                    OtherTests = [.. cause.Select(static victim => victim.Failures.Key).Where(name => name != shown.Result.Test)],
                };
            });
    }

    /// <summary>The most suspicious field that the failing test uses, and that another test of the run writes.</summary>
    private static string? FieldOf(FailureTally failure, IReadOnlyList<SharedField> fields)
    {
        TestMethod[] others =
        [
            .. failure.Run.IsParallel ? failure.Run.Tests.Where(test => test.Name != failure.Result.Test)
                : failure.Run.Tests.TakeWhile(test => test.Name != failure.Result.Test),
        ];
        TestMethod? victim = failure.Run.Tests.FirstOrDefault(test => test.Name == failure.Result.Test);
        return fields.FirstOrDefault(field => field.Users.Contains(victim) && others.Any(field.Writers.Contains))?.Name;
    }

    private static bool IsAssumed(FailureTally failure) => failure.IsError && TestBasis.Of(failure.Result) is { IsWitnessed: false };

    private static bool Outweighs(FailureTally error, FailureTally other) =>
        error is { IsError: true, Result.Stop: { } stop }
        && other is { IsError: false, Result.Stop: { } late } && late.Method == stop.Method;

    private static TestFinding Finding(string assembly, FailureTally failure, int runs) =>
        new(failure.IsError ? FindingRank.Error : FindingRank.Warning, assembly, failure.Run, failure.Result)
        {
            Failures = failure.Count,
            Runs = runs,
            Margin = failure.Result.Verdict == TestVerdict.Leak ? null : failure.Stall,
        };
}
