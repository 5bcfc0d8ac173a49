using System.Collections.Immutable;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;

#pragma warning disable CA1050 // Top-level programs have types without a namespace; code generated for them must compile too.

/// <summary>Types with unusual names (nested, generic, without a namespace), and many kinds of lists.</summary>
public static class Bakery
{
    public enum Size
    {
        Small = 1,
        Large = 2,
    }

    public sealed record Order<TBread>(TBread Bread, TimeSpan At);

    public sealed record Plan(
        List<Order<string>> Today,
        Order<Size>[] Tomorrow,
        ImmutableArray<Order<decimal?[]>> Monday,
        IList<Order<char>> Tuesday,
        ImmutableList<Violation> Wednesday,
        IReadOnlyCollection<int> Thursday)
    {
        public IEnumerable<int> Counts => [Today.Count, Tomorrow.Length, Monday.Length, Tuesday.Count, Wednesday.Count, Thursday.Count];
    }

    /// <summary>Fails if every list has at least one item.</summary>
    public sealed class Scenario<TBaker> : PlannedScenario<Plan>
    {
        public override string Name => "bakery";

        public override string Description => "for tests: lists";

        public override IReadOnlyList<string> RequiredProbes => [];

        public override ScenarioOutcome Run(ScenarioRequest request, Plan plan) => new(
            new World(request.ToWorldOptions()).Run((world, _) =>
            {
                if (plan.Counts.Min() > 0)
                {
                    world.Fail(ViolationClass.Safety, "bakery.busy", "there is an order on each day");
                }

                return Task.CompletedTask;
            }),
            []);

        protected override Plan Draw(PlanChoices choices, string profile)
        {
            TimeSpan[] times = [.. Enumerable.Range(0, 10).Select(_ => TimeSpan.FromSeconds(choices.Draw("at", 9)))];
            return new Plan(
                [.. times.Select(at => new Order<string>("rye", at))],
                [.. times.Select(at => new Order<Size>(Size.Small, at))],
                [.. times.Select(at => new Order<decimal?[]>([1.5M, null], at))],
                [.. times.Select(at => new Order<char>('r', at))],
                [.. times.Select(at => new Violation(ViolationClass.Leak, "oven", "hot", 1, at))],
                [.. times.Select(at => at.Seconds)]);
        }
    }
}
