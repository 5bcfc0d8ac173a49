using SimGraph.Simulation.Exploration.Guidance;
using Xunit;

namespace SimGraph.Tests.Guidance;

public sealed class PairCensusTests
{
    [Fact]
    public void Pairs_seen_once_give_an_estimate_of_the_unseen_pairs()
    {
        var census = new PairCensus();
        Assert.Equal(1, census.NewChance);
        census.Add([1, 2, 5]);
        census.Add([2, 3]);
        census.Add([3, 2]);
        census.Add([2]);

        // Pairs 1 and 5 were seen once, and pair 3 twice.
        Assert.Equal((4L, 4), (census.Runs, census.Pairs));
        Assert.Equal(2.0 / 4, census.NewChance);
        Assert.Equal(2.0 * 2 / (2 * 1), census.UnseenLeast);
    }

    [Fact]
    public void No_new_pairs_are_expected_when_all_were_seen_often()
    {
        var census = new PairCensus();
        for (int i = 0; i < 10; i++)
        {
            census.Add([1, 2, 3]);
        }

        Assert.Equal((0, 0), (census.NewChance, census.UnseenLeast));
    }
}
