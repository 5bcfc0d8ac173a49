using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Tests.Shrinking;

/// <summary>
/// A guard can fall asleep in any millisecond. The failure depends only on chance, so a short watch can show it as well as a long one. The
/// scenario counts the total cost of its runs.
/// </summary>
public sealed class NightWatchScenario : PlannedScenario<NightWatchPlan>
{
    private const uint Awake = 2_000;
    private long _millisecondsWatched;

    public long MillisecondsWatched => Interlocked.Read(ref _millisecondsWatched);

    public override string Name => "night-watch";

    public override string Description => "for tests: somebody falls asleep";

    public override IReadOnlyList<string> RequiredProbes => [];

    public override ScenarioOutcome Run(ScenarioRequest request, NightWatchPlan plan)
    {
        RunResult result = new World(request.ToWorldOptions()).Run((world, platform) =>
        {
            for (int i = 0; i < plan.Time.TotalMilliseconds; i++)
            {
                Interlocked.Increment(ref _millisecondsWatched);
                if (world.Choose(world.Site("watch.sleep"), world.Harness, Awake) == 0)
                {
                    world.Fail(ViolationClass.Safety, "watch.asleep", "nobody watches");
                    break;
                }
            }

            return Task.CompletedTask;
        });
        return new ScenarioOutcome(result, []);
    }

    protected override NightWatchPlan Draw(PlanChoices choices, string profile) => new();
}
