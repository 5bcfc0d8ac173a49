using SimGraph.Cluster.Consensus;
using SimGraph.Coyote.Platform;
using SimGraph.Coyote.Tests.Harness;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Probes;
using SimGraph.Storage.Log;
using Xunit;

namespace SimGraph.Coyote.Tests.Scenarios;

/// <summary>
/// Three consensus cores, each driven by a task with a mailbox, elect a leader and commit. Coyote orders their steps and messages and
/// chooses which clock ticks. Each term has at most one leader, and no two nodes commit conflicting entries.
/// </summary>
public sealed class ElectionScenarios
{
    private const int Schedules = 60;
    private const int Members = 3;
    private const int TicksMax = 60;

    // An unfair strategy can starve the nodes for a fifth of these steps, while the clock ticks in vain.
    private const int StepsUntilCommit = 6000;

    [Fact]
    public void Three_nodes_elect_one_leader_per_term()
    {
        int elected = 0;
        int committed = 0;
        int schedules = 0;
        CoyoteTest.Run(async _ =>
        {
            schedules++;
            var cluster = new Cluster();
            await cluster.RunAsync();
            cluster.AssertSafe();
            elected += cluster.Leaders > 0 ? 1 : 0;
            committed += cluster.Commits > 0 ? 1 : 0;
        }, Sample.Of("election of three", Schedules));

        // Schedules without an election prove nothing.
        Assert.True(elected >= schedules / 2, $"only {elected} of {schedules} schedules elected a leader");
        Assert.True(committed >= schedules / 4, $"only {committed} of {schedules} schedules committed an entry");
    }

    [Fact]
    public void A_node_that_votes_twice_is_found()
    {
        // The negative control: a voter that forgets its vote.
        string report = Planted.Find(async _ =>
        {
            var cluster = new Cluster { ForgetsVotes = true };
            await cluster.RunAsync();
            cluster.AssertSafe();
        }, Sample.Of("forgotten vote", 400));
        Assert.Matches("two leaders|at most one leader|holds every committed entry", report);
    }

    [Fact]
    public void A_leader_is_eventually_elected_and_commits_on_all_nodes() => CoyoteTest.Run(async _ =>
    {
        var cluster = new Cluster();
        await cluster.RunUntilCommittedAsync(onElected: static () => { });
        cluster.AssertSafe();
    }, Sample.Of("election for ever", Schedules / 3) with { StepLimit = StepsUntilCommit });

    [Theory]
    [InlineData("lost votes", MessageKind.VoteResponse, false)]
    [InlineData("lost acknowledgements", MessageKind.AppendResponse, true)]
    public void A_cluster_that_loses_answers_is_found_never_to_commit(string name, MessageKind lost, bool elects)
    {
        bool isElected = false;
        string report = Planted.Find(
            _ => new Cluster { Loses = lost }.RunUntilCommittedAsync(() => isElected = true),
            Sample.Of(name, 1) with { StepLimit = StepsUntilCommit / 4 });
        Assert.Contains("The test did not end", report, StringComparison.Ordinal);
        Assert.Equal(elects, isElected);
    }

    private sealed class Cluster
    {
        private readonly object _gate = new();
        private readonly SortedDictionary<ulong, NodeId> _leaders = [];
        private readonly SortedDictionary<ulong, ulong> _committedTerms = [];
        private readonly List<string> _contradictions = [];
        private int _commits;

        internal bool ForgetsVotes { get; init; }

        /// <summary>The kind of message that is always dropped, if any.</summary>
        internal MessageKind? Loses { get; init; }

        internal int Leaders
        {
            get
            {
                lock (_gate)
                {
                    return _leaders.Count;
                }
            }
        }

        internal int Commits => Volatile.Read(ref _commits);

        internal Task RunAsync() => RunAsync(TicksMax, () => Commits >= Members);

        /// <summary>Advances time until every member has committed the leader's proposal.</summary>
        internal Task RunUntilCommittedAsync(Action onElected) => RunAsync(int.MaxValue, () =>
        {
            if (Leaders > 0)
            {
                onElected();
            }

            return Commits >= Members;
        });

        private async Task RunAsync(int ticksMax, Func<bool> until)
        {
            var random = new CoyoteRandom();
            Member[] members = [.. Enumerable.Range(1, Members).Select(id => new Member(this, new NodeId(id), random))];
            Task[] running = [.. members.Select(member => Task.Run(() => member.RunAsync(members)))];
            for (int tick = 0; tick < ticksMax && !until(); tick++)
            {
                members[random.Next(Members)].Inbox.TryPost(null);
                await Task.Yield();
            }

            foreach (Member member in members)
            {
                member.Inbox.Close();
            }

            await Task.WhenAll(running);
        }

        internal void AssertSafe() => Assert.True(_contradictions.Count == 0, string.Join("; ", _contradictions));

        internal void Observe(ConsensusCore core, NodeId self)
        {
            if (core.Role != ConsensusRole.Leader)
            {
                return;
            }

            lock (_gate)
            {
                if (!_leaders.TryAdd(core.Term, self) && _leaders[core.Term] != self)
                {
                    _contradictions.Add($"term {core.Term} has two leaders: {_leaders[core.Term]} and {self}");
                }
            }
        }

        internal void Commit(LogEntry entry)
        {
            lock (_gate)
            {
                _commits++;
                if (!_committedTerms.TryAdd(entry.Index, entry.Term) && _committedTerms[entry.Index] != entry.Term)
                {
                    _contradictions.Add(
                        $"entry {entry.Index} was committed with the terms {_committedTerms[entry.Index]} and {entry.Term}");
                }
            }
        }
    }

    private sealed class Member(Cluster cluster, NodeId self, Random jitter)
    {
        private readonly NodeId[] _voters = [.. Enumerable.Range(1, Members).Select(id => new NodeId(id))];

        internal Mailbox<ConsensusMessage?> Inbox { get; } = new(64);

        internal async Task RunAsync(Member[] members)
        {
            var options = new ConsensusOptions
            {
                Self = self,
                Members = Membership.OfVoters(_voters),
                ElectionTimeoutTicks = 3,
                HeartbeatTicks = 1,
            };
            var core = new ConsensusCore(options, new ConsensusState(), jitter, new NoProbes());
            var hard = default(HardState);
            var entries = new List<LogEntry>();
            while (await Inbox.WaitToReceiveAsync(CancellationToken.None))
            {
                while (Inbox.TryReceive(out ConsensusMessage? message))
                {
                    if (message is null)
                    {
                        core.Tick();
                    }
                    else
                    {
                        core.Step(message);
                    }

                    while (core.HasReady)
                    {
                        Ready ready = core.TakeReady();

                        // Stands in for the disk write, during which other tasks run.
                        await Task.Yield();
                        hard = ready.Hard ?? hard;
                        Store(entries, ready.Entries);
                        foreach (ConsensusMessage outgoing in ready.Messages.Where(message => message.Kind != cluster.Loses))
                        {
                            members[outgoing.To.Value - 1].Inbox.TryPost(outgoing);
                        }

                        foreach (LogEntry entry in ready.Committed)
                        {
                            cluster.Commit(entry);
                        }

                        core.Advance(ready);
                        cluster.Observe(core, self);
                    }

                    if (cluster.ForgetsVotes && hard.Vote is not null && core.Role == ConsensusRole.Follower)
                    {
                        // A restart that lost the vote but not the term.
                        hard = new HardState(hard.Term, null);
                        core = new ConsensusCore(options, new ConsensusState { Hard = hard, Entries = entries }, jitter, new NoProbes());
                    }
                }
            }
        }

        private static void Store(List<LogEntry> entries, IReadOnlyList<LogEntry> added)
        {
            foreach (LogEntry entry in added)
            {
                entries.RemoveRange((int)entry.Index - 1, entries.Count - ((int)entry.Index - 1));
                entries.Add(entry);
            }
        }
    }
}
