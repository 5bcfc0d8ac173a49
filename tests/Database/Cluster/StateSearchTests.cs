using SimGraph.Cluster.Consensus;
using SimGraph.Properties.Consensus.Search;
using SimGraph.Simulation.States;
using SimGraph.Storage.Log;
using Xunit;

namespace SimGraph.Tests.Cluster;

public sealed class StateSearchTests
{
    [Fact, Slow]
    public void A_small_cluster_is_searched_exhaustively()
    {
        ConsensusResult result = Search(new SearchBounds(Nodes: 3, Timeouts: 1, Writes: 0, Reads: 0, Crashes: 0));
        Assert.Null(result.Violation);
        Assert.True(result.IsComplete);
        Assert.InRange(result.States, 100, 20_000);
    }

    [Fact]
    public void A_disk_that_forgets_a_vote_is_found_and_the_script_runs_as_a_data_driven_test()
    {
        ConsensusResult result = Search(new SearchBounds(Nodes: 2, Timeouts: 2, Writes: 0, Reads: 0, Crashes: 1)
        {
            DamageDisk = static node => node.Seed(node.DurableHard with { Vote = null }, []),
        });
        Assert.StartsWith("two votes in one term", result.Violation);

        // The replay uses an intact disk, so the second vote is rejected.
        var scenario = new ConsensusScenario();
        Assert.Contains("VoteResponse term 1 rejected", result.Script.Select(scenario.Run).ToList()[^1]);
    }

    [Fact, Slow]
    public void Two_leaders_and_two_changes_of_four_voters_are_searched_exhaustively()
    {
        ConsensusResult result = Search(new SearchBounds(Nodes: 4, Timeouts: 1, Writes: 0, Reads: 0, Crashes: 0) { Changes = 2 });
        Assert.Null(result.Violation);
        Assert.True(result.IsComplete);
        Assert.InRange(result.States, 1_000, 10_000);
    }

    [Fact]
    public void A_disk_that_changes_its_membership_is_found_in_rounds_and_the_script_runs_as_a_data_driven_test()
    {
        ConsensusResult result = Search(new SearchBounds(Nodes: 3, Timeouts: 1, Writes: 0, Reads: 0, Crashes: 1)
        {
            Changes = 1,
            DamageDisk = static node => node.Seed(node.DurableHard, [Alone(node.Id, node.Handed[^1])]),
        });
        Assert.Contains("could be elected", result.Violation);

        var scenario = new ConsensusScenario();
        Assert.Contains(result.Script.Select(scenario.Run).ToList(), IsVote);

        static bool IsVote(string output) => output.Contains("VoteResponse term 2 granted", StringComparison.Ordinal);

        static LogEntry Alone(NodeId node, LogEntry last) =>
            new(last.Index + 1, last.Term, LogEntryKind.Membership, Membership.OfVoters(node).Encode());
    }

    private static ConsensusResult Search(SearchBounds bounds) =>
        ConsensusSearch.Run(bounds, new StateSearchOptions(), TestContext.Current.CancellationToken);
}
