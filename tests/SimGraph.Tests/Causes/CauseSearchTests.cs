using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Causes;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;
using SimGraph.Tests.Shrinking;
using Xunit;

namespace SimGraph.Tests.Causes;

public sealed class CauseSearchTests
{
    private static readonly ErrandScenario Errands = new();
    private static readonly DiceScenario Dice = new();

    private static readonly ErrandPlan Fragile = new()
    {
        Couriers = 2,
        Road = new RoadOptions { Holes = true, Bends = 3 },
        Errands = [new Errand(TimeSpan.Zero, ErrandKind.Letter, 1), new Errand(TimeSpan.Zero, ErrandKind.Fragile, 2)],
    };

    [Fact]
    public void Only_the_plan_parts_that_the_failure_depends_on_are_needed()
    {
        CauseReport report = Search(Errands, FirstFailing(Errands, Fragile));
        Assert.Equal(ErrandScenario.Broken, report.Outcome.Result.Violation?.Name);
        Assert.Equal(
            ["Errands without Errand { At = 00:00:00, Kind = Fragile, Weight = 2 }", "Road at its default", "Road.Holes at its default"],
            report.Needs.Where(need => need.IsNeeded).Select(need => need.Without));
        Assert.Equal(
            ["Errands without Errand { At = 00:00:00, Kind = Letter, Weight = 1 }", "Road.Bends at its default"],
            report.Needs.Where(need => need.FailsAtOnce).Select(need => need.Without));
    }

    [Fact]
    public void The_deciding_choice_is_reported()
    {
        CauseReport report = Search(Errands, FirstFailing(Errands, Fragile));
        Assert.Equal(new MadeChoice("errand.luck", 0, 0, 3, 1), report.Sealed?.Choice);
        Assert.Equal(report.Sealed!.Number - 1, report.Trials.Last(trial => trial.Escaped > 0).Choices);
        Assert.DoesNotContain(report.Trials, trial => trial.Escaped == 0 && trial.Choices < report.Sealed.Number);
    }

    [Fact]
    public void The_deciding_choice_is_found_among_similar_ones_and_shown_with_the_preceding_event()
    {
        CauseReport report = Search(Dice, FirstFailing(Dice, new DicePlan { Dice = [6, 5, 4] }));
        Assert.Equal(new MadeChoice("dice.throw", 0, 2, 4, 0), report.Sealed?.Choice);
        Assert.Equal((TraceKind.Phase, 5L), (report.Sealed?.Event?.Kind, report.Sealed?.Event?.First));
    }

    [Fact]
    public void A_plan_part_is_not_needed_if_other_seeds_fail_without_it()
    {
        // Find a seed that fails with both dice, but not with the first die alone.
        CauseReport report = Search(
            Dice, Enumerable.Range(1, 1000).Select(seed => FailingCase.Of((ulong)seed, new DicePlan { Dice = [3, 2] })).First(candidate =>
            Fails(Dice, candidate) && !Fails(Dice, candidate with { Plan = new DicePlan { Dice = [3] } })));
        CauseNeed last = report.Needs.Single(need => need.Without.EndsWith("without 2", StringComparison.Ordinal));
        Assert.Equal((false, false, new CauseOptions().Courses), (last.FailsAtOnce, last.IsNeeded, last.Tried));
        Assert.InRange(last.Failing, 1, last.Tried);
    }

    [Fact]
    public void A_plan_that_always_fails_has_no_deciding_choice()
    {
        CauseReport report = Search(Errands, FailingCase.Of(1, new ErrandPlan { Couriers = 1 }));
        Assert.True(report.IsOfThePlan);
        Assert.Null(report.Sealed);
    }

    [Fact]
    public void The_result_does_not_depend_on_the_number_of_threads()
    {
        FailingCase failing = FirstFailing(Dice, new DicePlan { Dice = [6, 5, 4] });
        CauseReport[] reports = [.. ((int[])[1, 2, 5]).Select(jobs => Search(Dice, failing, jobs))];
        Assert.Single(
            reports.Select(report => string.Join(' ', report.Needs) + string.Join(' ', report.Trials) + report.Sealed).Distinct());
    }

    [Fact]
    public void Only_faults_that_have_occurred_are_named_and_the_last_line_says_what_to_check()
    {
        var scenario = new RetryScenario();
        CauseReport report = Search(scenario, FirstFailing(scenario, RetryScenario.Unreliable));
        IReadOnlyList<string> lines = CauseText.Of(report);

        Assert.Equal(["network.reset"], report.Needs.Where(need => need.IsNeeded).Select(need => need.Without));
        Assert.All(report.Needs, need => Assert.Contains(need.Without, report.Outcome.Result.Faults.Keys));
        Assert.Matches("\n  not needed .*partial read", string.Join('\n', lines));
        Assert.Matches(
            @"^The failure needs one connection reset that loses the answer to POST /add/\d: check what happens when that request is rep",
            lines[^1]);
    }

    [Fact]
    public void A_failure_without_needs_or_choices_is_one_sentence_without_a_table()
    {
        CauseReport report = Search(Errands, FailingCase.Of(1, new ErrandPlan { Couriers = 1 }));
        Assert.Equal(
            "The failure needs no fault, and it occurs with every seed that was tried: check the code that runs before the check "
            + "errand.alone.",
            CauseText.Of(report)[^1]);
        Assert.Matches("^The failure needs no fault", Assert.Single(CauseText.Of(report with { Needs = [], Trials = [] })));
    }

    [Fact]
    public void A_variant_whose_method_was_inlined_is_the_same_failure()
    {
        static Violation Thrown(string text, params string[] methods) => new(ViolationClass.Unhandled, "unhandled.Exception", text)
        {
            Frames = [.. methods.Select(static method => new CodeFrame(method, Source: null))],
            Detail = $"shop, {methods[0]}",
        };
        Violation wanted = Thrown("order 17 twice", "Shop.Check", "Shop.Main");

        Assert.True(SameFailure.IsSame(Thrown("order 3 twice", "Shop.Main"), wanted));
        Assert.False(SameFailure.IsSame(Thrown("order 17 twice", "Shop.Pay", "Shop.Main"), wanted));
        Assert.False(SameFailure.IsSame(Thrown("no order", "Shop.Main"), wanted));
    }

    [Fact]
    public void A_run_that_does_not_fail_has_no_cause() =>
        Assert.Null(
            new CauseSearch(Errands, FailingCase.Of(1, new ErrandPlan { Couriers = 2 }), new CauseOptions())
                .Run(TestContext.Current.CancellationToken));

    [Fact]
    public void A_timeout_returns_a_partial_result()
    {
        CauseReport report = new CauseSearch(Errands, FirstFailing(Errands, Fragile), new CauseOptions { Time = TimeSpan.FromTicks(1) })
            .Run(TestContext.Current.CancellationToken)!;
        Assert.Equal((false, 0, 0), (report.IsFinished, report.Needs.Count, report.Trials.Count));
    }

    private static CauseReport Search(IPlannedScenario scenario, FailingCase failing, int jobs = 2) =>
        new CauseSearch(scenario, failing, new CauseOptions { Jobs = jobs, Time = RealTime.NoTimeout })
            .Run(TestContext.Current.CancellationToken)!;

    private static FailingCase FirstFailing(IPlannedScenario scenario, object plan) =>
        Enumerable.Range(1, 1000).Select(seed => FailingCase.Of((ulong)seed, plan)).First(candidate => Fails(scenario, candidate));

    private static bool Fails(IPlannedScenario scenario, FailingCase candidate) =>
        scenario.Run(new ScenarioRequest { Seed = candidate.Seed, Choices = candidate.CreateChoices() }, candidate.Plan)
            .Result.Violation is not null;
}
