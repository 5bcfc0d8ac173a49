using System.Reflection;
using SimGraph.Cluster.Consensus;
using SimGraph.Properties.Consensus;
using SimGraph.Properties.Consensus.Search;
using SimGraph.Properties.Consensus.Search.Closure;
using Xunit;

namespace SimGraph.Tests.Cluster;

public sealed class ClosureSearchTests
{
    [Theory, Nightly("seeds")]
    [InlineData(2, false, 5_000)]
    [InlineData(3, true, 20_000)]
    public void Two_entries_raise_no_alarm(int terms, bool hasSingleInputs, int historiesMin)
    {
        var bounds = new ClosureBounds(terms, Entries: 2) { HasSingleInputs = hasSingleInputs };
        ClosureResult result = Run(new ClosureSearch(bounds, int.MaxValue));
        Assert.Null(result.Alarm);
        Assert.True(result.IsComplete);
        Assert.InRange(result.Histories, historiesMin, 10 * historiesMin);
    }

    [Fact, Nightly("seeds")]
    public void A_search_with_reads_and_snapshots_reaches_both()
    {
        var search = new ClosureSearch(new ClosureBounds(Terms: 1, Entries: 1) { HasReads = true, HasSnapshots = true }, int.MaxValue);
        Assert.True(Run(search).IsComplete);
        CoreNode[] states = [.. search.StatesByHistory.SelectMany(static nodes => nodes.SelectMany(static node => node)).Distinct()];
        Assert.Contains(states, static node => node.PendingReads is [{ EarlierRound: 0 }, { EarlierRound: 1 }]);
        Assert.Contains(states, static node => node.Snapshot.Index == 1 && node.Core!.Role == ConsensusRole.Follower);
    }

    /// <summary>With a limit, the plain search stops after the states that have the shortest schedules.</summary>
    [Theory, Slow]
    [InlineData(1, 0, 0, int.MaxValue)]
    [InlineData(1, 1, 0, 2_000)]
    [InlineData(2, 0, 1, 3_000)]
    public void The_closure_contains_every_state_of_the_plain_search(int timeouts, int writes, int crashes, int statesMax)
    {
        HashSet<string> plain = [];
        var bounds = new SearchBounds(Nodes: 3, timeouts, writes, Reads: 0, crashes)
        {
            OnState = nodes => plain.Add(Cluster(nodes.Select(View))),
        };
        Assert.Null(ConsensusSearch.Run(bounds, new() { StatesMax = statesMax }, TestContext.Current.CancellationToken).Violation);

        var closure = new ClosureSearch(new ClosureBounds(Terms: timeouts, Entries: writes + 1) { HasSingleInputs = true }, int.MaxValue);
        Assert.True(Run(closure).IsComplete);
        IEnumerable<string> covered =
            from states in closure.StatesByHistory
            let views = Array.ConvertAll(states, static node => node.Select(View).Distinct().ToArray())
            from first in views[0]
            from second in views[1]
            from third in views[2]
            select Cluster([first, second, third]);
        Assert.InRange(plain.Count, 10, int.MaxValue);
        Assert.Empty(plain.Except(covered));
    }

    [Fact]
    public void A_disk_that_forgets_a_vote_is_found_and_the_script_fails_in_the_same_way()
    {
        static void Forget(CoreNode node) => node.Seed(node.DurableHard with { Vote = null }, []);
        ClosureResult result = Run(new ClosureSearch(new ClosureBounds(Terms: 1, Entries: 1) { DamageDisk = Forget }, int.MaxValue));
        Assert.StartsWith("two votes in one term", result.Alarm);
        Assert.False(result.IsComplete);

        var damaged = new ConsensusScenario { DamageDisk = Forget };
        Assert.Equal(result.Alarm, Assert.Throws<ProtocolViolationException>(() => result.Script!.Select(damaged.Run).ToList()).Message);
        Assert.Contains("VoteResponse term 1 rejected", result.Script!.Select(new ConsensusScenario().Run).ToList()[^1]);
    }

    [Fact]
    public void An_alarm_that_does_not_replay_has_no_script_and_no_complete_search()
    {
        // The damage strikes once. The search remembers that step, but a replay cannot repeat it.
        bool hasStruck = false;
        void ForgetOnce(CoreNode node)
        {
            if (!hasStruck && node.DurableHard.Vote is { } vote && vote != node.Id)
            {
                hasStruck = true;
                node.Seed(node.DurableHard with { Vote = null }, []);
            }
        }

        ClosureResult result = Run(new ClosureSearch(new ClosureBounds(Terms: 1, Entries: 1) { DamageDisk = ForgetOnce }, int.MaxValue));
        Assert.NotNull(result.Alarm);
        Assert.Null(result.Script);
        Assert.False(result.IsComplete);
    }

    [Fact]
    public void Former_leaders_differ_only_in_what_their_next_election_would_keep()
    {
        var hashes = new FormerLeaders();
        ulong plain = HashWith("Match", 0);

        Assert.Equal(plain, HashWith("Match", 1));
        Assert.NotEqual(plain, HashWith("SeenIncarnation", 7));

        ulong HashWith(string propertyOfFollower, ulong value)
        {
            var node = new CoreNode(new NodeId(1));
            node.Seed(default(HardState) with { Term = 1 }, []);
            new NodeDriver(new ClosureBounds(Terms: 2, Entries: 1)).Started(node);
            FieldInfo progress = typeof(ConsensusCore).GetField("_progress", BindingFlags.Instance | BindingFlags.NonPublic)!;
            object follower = ((object[])progress.GetValue(node.Core)!)[1];
            follower.GetType().GetProperty(propertyOfFollower)!.SetValue(follower, value);
            return hashes.HashOf(node);
        }
    }

    private static ClosureResult Run(ClosureSearch search) => search.Run(static _ => { }, TestContext.Current.CancellationToken);

    /// <summary>Has no ids, because the two searches break the symmetry of the nodes in different ways.</summary>
    private static string View(CoreNode node)
    {
        ConsensusCore core = node.Core!;
        string vote = node.DurableHard.Vote is null ? "nobody" : node.DurableHard.Vote == node.Id ? "itself" : "another";
        IEnumerable<ulong?> matches = Enumerable.Range(1, 3).Select(id => core.MatchOf(new NodeId(id))).Order();
        return $"{core.Role} of term {core.Term}, voted for {vote}, knows a leader: {core.Leader is not null}, commit {core.CommitIndex}, "
            + $"log {string.Join(' ', node.Handed.Select(static entry => entry.Term))}, matches {string.Join(' ', matches)}";
    }

    private static string Cluster(IEnumerable<string> views) => string.Join(" | ", views.Order(StringComparer.Ordinal));
}
