using SimGraph.Runtime.Time;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Causes;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Causes;

/// <summary>Four machines crash in turn, once a second, and the check counts only the starts of two of them.</summary>
public sealed class CrashCauseTests
{
    [Fact]
    public void A_fault_is_not_called_needed_if_others_can_take_its_place()
    {
        IReadOnlyList<string> text = CauseText.Of(Search(static starts => starts[1] > 1 || starts[2] > 1));

        Assert.StartsWith("The failure has several causes. One is one crash of m1", text[^1], StringComparison.Ordinal);
        Assert.DoesNotContain(text, static line => line.Contains("does not fail otherwise", StringComparison.Ordinal));
    }

    [Fact]
    public void A_fault_without_a_substitute_is_needed() => Assert.StartsWith(
        "The failure needs one crash of m0",
        CauseText.Of(Search(static starts => starts[0] > 1, crashes: 4))[^1],
        StringComparison.Ordinal);

    [Fact]
    public void The_story_has_the_faults_that_the_search_has_kept_and_no_others()
    {
        CauseReport report = Search(static starts => starts[1] > 1 && starts[2] > 1);

        Assert.Equal(
            [1, 2],
            report.Run!.Story.Lines.Where(static line => line.Text.Contains("FAULT", StringComparison.Ordinal))
                .Select(static line => line.At.TotalSeconds));
    }

    private static CauseReport Search(Func<int[], bool> fails, int crashes = 12)
    {
        static Crash CrashAt(int second) => new(TimeSpan.FromSeconds(second), MachineFaultKind.Crash, second % 4);
        var plan = new CrashPlan { Crashes = [.. Enumerable.Range(1, crashes).Select(CrashAt)] };
        return new CauseSearch(new CrashScenario(fails), FailingCase.Of(1, plan), new CauseOptions { Jobs = 1, Courses = 2 })
            .Run(TestContext.Current.CancellationToken)!;
    }

    internal sealed record Crash(TimeSpan At, MachineFaultKind Kind, int Machine);

    internal sealed record CrashPlan
    {
        public IReadOnlyList<Crash> Crashes { get; init; } = [];
    }

    private sealed class CrashScenario(Func<int[], bool> fails) : PlannedScenario<CrashPlan>
    {
        public override string Name => "crashes";

        public override string Description => Name;

        public override IReadOnlyList<string> RequiredProbes => [];

        public override ScenarioOutcome Run(ScenarioRequest request, CrashPlan plan) => new(
            new World(request.ToWorldOptions()).Run(async (world, harness) =>
            {
                int[] starts = new int[4];
                Machine[] machines = [.. starts.Select((_, number) => Boot(world.AddMachine($"m{number}", new()), () => starts[number]++))];
                foreach (Crash crash in plan.Crashes)
                {
                    await harness.Clock.DelayAsync(crash.At - world.Now, CancellationToken.None);
                    world.CountFault("crash");
                    machines[crash.Machine].Crash();
                    machines[crash.Machine].Restart();
                }

                await harness.Clock.DelayAsync(TimeSpan.FromSeconds(1), CancellationToken.None);
                if (fails(starts))
                {
                    world.Fail(ViolationClass.Safety, "starts.wrong", "too many starts");
                }
            }),
            []);

        protected override CrashPlan Draw(PlanChoices choices, string profile) => new();

        private static Machine Boot(Machine machine, Action onStart)
        {
            machine.Boot(async (platform, stop) =>
            {
                onStart();
                await platform.Clock.TryDelayAsync(TimeSpan.FromDays(1), stop);
            });
            return machine;
        }
    }
}
