using SimGraph.Simulation.Linearizability;
using SimGraph.Simulation.Linearizability.Models;
using SimGraph.Simulation.Linearizability.Search;
using Xunit;

namespace SimGraph.Tests.Linearizability;

/// <summary>Measures the cost of a verdict in visited states.</summary>
public sealed class SearchCostTests
{
    private static readonly KeyValueModel Model = new();

    [Theory, Slow]
    [InlineData(5)]
    [InlineData(10)]
    [InlineData(20)]
    public void A_partition_that_fails_quickly_is_found_even_after_an_expensive_one(int seed)
    {
        const int StatesMax = 50_000;
        List<Operation<KeyValueAction>> history = ManyClients.History(seed);

        HistoryVerdict<KeyValueState, KeyValueAction> verdict = Judge(history, new JudgeLimits());
        Linearization first = new LinearizabilitySearch<KeyValueState, KeyValueAction>(Model, verdict.Partitions[0].Partition)
            .Run(new CheckBudget(1_000_000, long.MaxValue, null));

        Assert.Equal(Verdict.NotLinearizable, verdict.Verdict);
        Assert.InRange(verdict.States, 1, StatesMax);
        Assert.True(first.States > 2 * StatesMax, $"the first partition takes only {first.States} states");
    }

    [Fact]
    public void A_partition_can_use_the_memory_of_the_others()
    {
        // Each of the two partitions needs more than half of this memory to be proven non-linearizable.
        const long Memory = 2L << 20;
        IReadOnlyList<PartitionVerdict<KeyValueState, KeyValueAction>> parts = Judge(ManyClients.History(5), new JudgeLimits()).Partitions;
        List<Operation<KeyValueAction>> history = [.. parts[1].Partition.Operations, .. parts[2].Partition.Operations];

        Assert.Equal(Verdict.Unknown, Judge(history, new JudgeLimits { MemoryBytesMax = Memory / 2 }).Verdict);
        Assert.Equal(Verdict.NotLinearizable, Judge(history, new JudgeLimits { MemoryBytesMax = Memory }).Verdict);
    }

    private static HistoryVerdict<KeyValueState, KeyValueAction> Judge(List<Operation<KeyValueAction>> history, JudgeLimits limits) =>
        new HistoryChecker<KeyValueState, KeyValueAction>(Model, limits).Judge(history);
}
