using SimGraph.Simulation.Exploration;
using Xunit;

namespace SimGraph.Tests.Simulation;

public sealed class CaseSourceTests
{
    [Theory]
    [InlineData(true, 1UL)]
    [InlineData(false, 2UL)]
    public void A_slow_run_delays_other_results_only_if_the_source_is_ordered(bool isOrdered, ulong first)
    {
        using var thirdBegan = new ManualResetEventSlim();
        List<ulong> seen = [];
        RunCase[] cases = [new Prepared(1, thirdBegan.Wait), new RunCase(2), new Prepared(3, thirdBegan.Set)];
        Assert.Equal(3, Explore(new ListedCases(new(cases), isOrdered, run => seen.Add(run.Case.Seed))).Runs);
        Assert.Equal(first, seen[0]);
    }

    [Fact]
    public void An_exception_of_the_source_reaches_the_caller() => Assert.Throws<FormatException>(
        () => Explore(new ListedCases(new([new RunCase(1)]), isOrdered: true, static _ => throw new FormatException())));

    private static CampaignReport Explore(ICaseSource source) =>
        new Explorer(ExplorationScenario.Sound(), new ExplorerOptions { Jobs = 2 }, source).Run(TestContext.Current.CancellationToken);

    private sealed record Prepared(ulong Seed, Action Before) : RunCase(Seed)
    {
        public override ScenarioOutcome Run(IScenario scenario, ScenarioRequest request)
        {
            Before();
            return base.Run(scenario, request);
        }
    }

    private sealed class ListedCases(Queue<RunCase> cases, bool isOrdered, Action<RunDigest> observe) : ICaseSource
    {
        public bool IsOrdered => isOrdered;

        public RunCase? Next() => cases.TryDequeue(out RunCase? next) ? next : null;

        public IReadOnlyList<RunCase> Observe(RunDigest run)
        {
            observe(run);
            return [];
        }
    }
}
