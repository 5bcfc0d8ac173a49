using SimGraph.Rules.Coverage;
using SimGraph.Rules.Routes;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Search.Screenings;
using SimGraph.Rules.Trials;
using Xunit;

namespace SimGraph.Tests.Rules.Search;

public sealed class TrialSearchTests
{
    private const string A = "POST /a", B = "POST /b", C = "POST /c";

    [Fact]
    public void A_lost_update_is_found_in_the_first_pass_and_its_repair_passes_all()
    {
        Assert.Equal([$"lost-update {A}"], new FakeSuite(A).Observe([A]).Run(Pass.First).Findings);
        Assert.Empty(new FakeSuite().Observe([A]).Run().Findings);
    }

    [Fact]
    public void A_direct_request_is_executed_once_and_each_failed_call_gets_its_own_run()
    {
        var plan = new RequestPlan { Route = Route.Parse(A), IsDirect = true };
        var screening = new Screening(new ScreenJob(plan), new FakeApplication(plan, []));

        screening.Execute();

        ScreenReport report = screening.Report();
        Assert.Equal(Reference.Once, Assert.Single(report.References).Trial.Kind);
        Assert.Equal(report.NeedOwnRuns, report.Planned);
        Assert.Equal(2, report.NeedOwnRuns.Count);
        Assert.All(report.NeedOwnRuns, static trial => Assert.IsAssignableFrom<CallFailureTrial>(trial.Kind));
    }

    [Fact]
    public void Every_route_finishes_a_pass_before_any_begins_the_next()
    {
        FakeSuite suite = new FakeSuite().Observe([A, B, C]).Run();

        string[] kinds = [.. suite.Trials.Select(static one => KindOf(one.Trial))];
        Assert.Equal(["alone", "other route", "second switch"], kinds.Where((kind, index) => index == 0 || kind != kinds[index - 1]));
        Assert.Equal(9, suite.Trials.DistinctBy(static one => (one.Route, KindOf(one.Trial))).Count());

        static string KindOf(RequestTrial trial) =>
            trial.SecondSwitch is not null ? "second switch" : trial.Partner is null ? "alone" : "other route";
    }

    [Fact]
    public void One_run_has_the_first_pass_of_several_tests_and_only_a_suspect_gets_further_runs()
    {
        FakeSuite suite = new FakeSuite(B).Observe([A, B, C]).Run(Pass.First);

        Assert.Equal([$"BatchJob {A}, {B}, {C}", $"ScreenJob {B}", $"ConfirmJob {B}"], RunsOf(suite).Distinct());
        Assert.All(suite.Search.Logs, static log =>
            Assert.Equal((Pass.First, RouteState.PartlyChecked), (log.Coverage.FinishedPass, log.Coverage.State)));
    }

    [Fact]
    public void A_request_that_works_only_in_a_batch_has_given_up_its_later_passes()
    {
        RouteCoverage CoverageOf(FakeSuite suite) =>
            RouteCoverage.Merge(suite.Observe([A, B]).Run().Search.Logs.Select(static log => log.Coverage))[0];

        Assert.True(CoverageOf(new FakeSuite { FailsAlone = true }) is { Trials: > 0, HasGivenUp: true });
        Assert.False(CoverageOf(new FakeSuite()).HasGivenUp);
    }

    [Fact]
    public void The_items_after_the_end_of_a_batch_get_another() => Assert.Equal(
        [$"BatchJob {A}, {B}, {C}", $"BatchJob {B}, {C}", $"ScreenJob {C}"],
        RunsOf(new FakeSuite { ReachedItems = 1 }.Observe([A, B, C]).Run(Pass.First)));

    [Fact]
    public void A_request_that_takes_another_path_in_a_batch_gets_its_trials_again()
    {
        FakeSuite suite = new FakeSuite { ClosedInBatch = B }.Observe([A, B]).Run();

        Assert.Equal([B], suite.Trials.CountBy(static one => one).Where(static one => one.Value > 1).Select(static one => one.Key.Route)
            .Distinct());
    }

    [Fact]
    public void A_batch_with_a_gap_that_the_request_alone_has_not_shown_clears_nothing()
    {
        FakeSuite suite = new FakeSuite { AtItem = static item => item with { Gaps = [RequestGaps.Stream] } }.Observe([A, B]).Run();

        Assert.Equal(2, suite.Trials.Count(one => one == suite.Trials[0]));
        Assert.DoesNotContain(RequestGaps.Stream, suite.Search.Logs.SelectMany(static log => log.Coverage.Gaps));
    }

    [Fact]
    public void A_batch_that_ends_during_its_references_finishes_no_pass() => Assert.Contains(
        $"ScreenJob {A}",
        RunsOf(new FakeSuite { AtItem = static item => new() { References = item.References } }.Observe([A, B]).Run(Pass.First)));

    [Fact]
    public void A_batch_in_which_the_request_skips_its_write_finishes_no_pass()
    {
        var suite = new FakeSuite { AtItem = static item => item with { References = [.. item.References.Select(WithoutWrite)] } };

        Assert.Contains($"ScreenJob {A}", RunsOf(suite.Observe([A, B]).Run(Pass.First)));

        static TrialResult WithoutWrite(TrialResult usual) => usual with { First = usual.First with { Calls = [usual.First.Calls[0]] } };
    }

    [Fact]
    public void After_a_false_suspect_one_screening_has_the_rest_of_a_pass()
    {
        FakeSuite suite = new FakeSuite(A, B) { RefutesSuspects = true }.Observe([A, B]).Run();

        Assert.Single(suite.Runs, static run => run is { Tests: [A], Job: ScreenJob { Pass: Pass.Second } });
    }

    [Fact]
    public void After_an_error_its_further_orders_wait_for_the_last_pass()
    {
        FakeSuite suite = new FakeSuite(A).Observe([A]).Run(Pass.Third);
        RequestTrial failed = suite.Search.Explain()[0].Finding!.Trial;

        Assert.Equal((failed, Pass.Third), (LatestOverlap(), suite.Search.Logs.Single().FinishedPass));
        Assert.True(suite.Run().Search.Logs.Single().IsFinished);
        Assert.NotEqual(failed, LatestOverlap());

        RequestTrial LatestOverlap() => suite.Trials.Last(static one => one.Trial.Kind is OverlapTrial).Trial;
    }

    [Fact]
    public void Separate_passes_have_the_trials_and_findings_of_one_screening()
    {
        FakeSuite inPasses = new FakeSuite(B).Observe([A, B, C]).Run();
        FakeSuite atOnce = new FakeSuite(B) { Search = new(new() { SeparatePasses = [] }) }.Observe([A, B, C]).Run();

        Assert.Equal(3, atOnce.Runs.Count(static run => run.Job is not ConfirmJob));
        Assert.Equal(atOnce.Trials.ToHashSet(), [.. inPasses.Trials]);
        Assert.Equal(atOnce.Findings, inPasses.Findings);
    }

    [Fact]
    public void Without_a_limit_only_a_single_route_has_no_separate_first_pass()
    {
        Assert.Equal([$"ScreenJob {A}"], RunsOf(Unlimited().Observe([A]).Run()));
        Assert.Equal([$"BatchJob {A}, {B}", $"ScreenJob {A}", $"ScreenJob {B}"], RunsOf(Unlimited().Observe([A, B]).Run()));
    }

    [Fact]
    public void A_single_route_has_the_same_runs_whether_or_not_its_first_pass_begins_before_the_last_test() => Assert.Equal(
        RunsOf(Unlimited().Observe([A], areLast: false).Run().Observe([]).Run()),
        RunsOf(Unlimited().Observe([A], areLast: false).Observe([]).Run()));

    [Fact]
    public void A_route_is_unchanged_although_it_shares_its_batch_with_an_edited_one()
    {
        FakeSuite suite = new FakeSuite { Edited = B }.Observe([A, B]);

        Assert.Equal([true, true], suite.Run(Pass.First).Search.Logs.Select(static log => log.Coverage.HasNewRun));
        Assert.Equal([false, true], suite.Run().Search.Logs.Select(static log => log.Coverage.HasNewRun));
    }

    [Fact]
    public void The_second_pass_waits_for_the_routes_of_later_tests()
    {
        FakeSuite suite = new FakeSuite().Observe([A], areLast: false).Run();

        Assert.Equal(Pass.First, suite.Search.Logs.Single().FinishedPass);
        Assert.Contains(suite.Observe([B]).Run().Trials, static one => one is (A, { Partner: not null }));
    }

    [Fact]
    public void A_trial_that_the_application_does_not_support_is_a_gap() => Assert.Contains(
        RequestGaps.Unsupported("cancellation"), new FakeSuite().Observe([A]).Run().Search.Logs.Single().Coverage.Gaps);

    private static FakeSuite Unlimited() => new() { Search = new(new() { SeparatePasses = [Pass.First], RunsAllTrials = true }) };

    private static IEnumerable<string> RunsOf(FakeSuite suite) =>
        suite.Runs.Select(static run => $"{run.Job.GetType().Name} {string.Join(", ", run.Tests)}");
}
