using SimGraph.Properties.Consensus.Search;
using SimGraph.Tests.Soak;
using Xunit;

namespace SimGraph.Tests.Cluster;

public sealed class StateSearchTests
{
    [Fact]
    public void A_small_cluster_is_searched_exhaustively()
    {
        SearchResult result = Search(new SearchBounds(Nodes: 3, Timeouts: 1, Writes: 0, Reads: 0, Crashes: 0));
        Assert.Null(result.Violation);
        Assert.True(result.IsComplete);
        Assert.InRange(result.States, 100, 20_000);
    }

    [Fact]
    public void A_disk_that_forgets_a_vote_is_found_and_the_script_runs_as_a_data_driven_test()
    {
        SearchResult result = Search(new SearchBounds(Nodes: 2, Timeouts: 2, Writes: 0, Reads: 0, Crashes: 1)
        {
            DamageDisk = static node => node.Seed(node.DurableHard with { Vote = null }, []),
        });
        Assert.StartsWith("two votes in one term", result.Violation);

        // The replay uses an intact disk, so the second vote is rejected.
        var scenario = new ConsensusScenario();
        Assert.Contains("VoteResponse term 1 rejected", result.Script.Select(scenario.Run).ToList()[^1]);
    }

    [Fact]
    public void A_search_that_ends_at_its_limit_does_not_pass() => Assert.Equal(7, CommandRun.Of([], "states", "--limit", "50").ExitCode);

    private static SearchResult Search(SearchBounds bounds) =>
        new StateSearch(bounds, int.MaxValue).Run(static _ => { }, TestContext.Current.CancellationToken);
}
