using SimGraph.Simulation.Exploration.Shrinking;
using Xunit;

namespace SimGraph.Tests.Shrinking;

public sealed class FaultSearchTests
{
    private static readonly int[] Faults = [.. Enumerable.Range(0, 72)];

    private int _trials;

    [Theory]
    [InlineData(0)]
    [InlineData(17)]
    [InlineData(71)]
    public void One_needed_fault_of_72_is_found_in_ten_trials(int needed)
    {
        FaultSearch<int> search = Search(kept => kept.Contains(needed));
        search.RemoveLate();

        Assert.Equal([needed], search.Kept);
        Assert.InRange(_trials, 1, 10);
    }

    [Fact]
    public void Two_faults_that_are_needed_together_both_remain()
    {
        FaultSearch<int> search = Search(static kept => kept.Contains(5) && kept.Contains(40));
        search.RemoveLate();
        search.RemoveEarly(static fault => fault % 3 == 0 ? "pause" : "crash");

        Assert.Equal([5, 40], search.Kept);
        Assert.Equal([5, 40], Faults.Where(search.IsNeeded));
    }

    [Fact]
    public void A_fault_is_not_deciding_if_a_later_one_causes_the_failure_too()
    {
        FaultSearch<int> search = Search(static kept => kept.Contains(5) || kept.Contains(40));
        search.FindDeciding(suspect: 40);

        Assert.Equal((null, 5), (search.Deciding, search.PassingPrefix));
    }

    [Fact]
    public void A_search_that_ends_early_keeps_what_it_has_learned_and_claims_no_more()
    {
        FaultSearch<int> search = Search(static kept => kept.Contains(5), trialsMax: 3);
        search.RemoveLate();

        Assert.Equal(3, _trials);
        Assert.InRange(search.Kept.Count, 6, 36);
        Assert.DoesNotContain(Faults, search.IsNeeded);
    }

    [Fact]
    public void A_trial_that_does_not_end_shows_nothing()
    {
        var search = new FaultSearch<int>(Faults, static _ => VariantEnd.Unknown, static () => true);
        search.FindDeciding(suspect: 3);

        Assert.Equal((null, null), (search.Deciding, search.PassingPrefix));
        Assert.DoesNotContain(Faults, search.IsNeeded);
    }

    private FaultSearch<int> Search(Func<IReadOnlyList<int>, bool> fails, int trialsMax = int.MaxValue) => new(
        Faults,
        kept =>
        {
            _trials++;
            return fails(kept) ? VariantEnd.FailsAlike : VariantEnd.Passes;
        },
        () => _trials < trialsMax);
}
