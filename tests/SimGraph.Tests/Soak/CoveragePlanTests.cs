using SimGraph.Soak.Tools.CodeCoverage;
using Xunit;

namespace SimGraph.Tests.Soak;

public sealed class CoveragePlanTests
{
    private static readonly string[] Scenarios = ["cluster", "backup", "storage-wal"];

    [Fact]
    public void A_full_plan_runs_all_seeds_of_each_scenario() => Assert.Equal(
        [("cluster", 1, 100), ("backup", 1, 100), ("storage-wal", 1, 10)],
        new CoveragePlan(Scenarios, seeds: 100, isQuick: false).Batches(static () => []));

    [Fact]
    public void A_quick_plan_continues_with_the_scenario_of_a_missing_method_until_none_is_missing()
    {
        var missing = new Queue<string[]>([["Replication/Backup/A.cs:M"], ["Replication/Backup/A.cs:M"], []]);
        Assert.Equal(
            [("cluster", 1, 20), ("backup", 1, 20), ("storage-wal", 1, 2), ("backup", 21, 20), ("backup", 41, 20)],
            new CoveragePlan(Scenarios, seeds: 100, isQuick: true).Batches(missing.Dequeue));
    }

    [Fact]
    public void A_quick_plan_runs_the_seeds_of_the_full_plan_if_a_method_stays_missing()
    {
        Assert.Equal(SeedsOf(isQuick: false), SeedsOf(isQuick: true));

        static IEnumerable<(string, int)> SeedsOf(bool isQuick) => new CoveragePlan(Scenarios, seeds: 37, isQuick)
            .Batches(static () => ["Replication/Backup/A.cs:M"])
            .SelectMany(static batch => Enumerable.Range(batch.From, batch.Runs).Select(seed => (batch.Scenario, seed))).Order();
    }
}
