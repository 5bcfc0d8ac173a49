using System.Collections.Immutable;
using SimGraph.Cluster.Consensus;
using SimGraph.Runtime;
using SimGraph.Storage.Log;
using Xunit;

namespace SimGraph.Tests.Cluster;

/// <summary>Steps a single core by hand to check the rules that it must follow regardless of its peers and the network.</summary>
public sealed partial class ConsensusCoreTests
{
    private static readonly NodeId One = new(1);
    private static readonly NodeId Two = new(2);
    private static readonly NodeId Three = new(3);

    [Fact]
    public void A_follower_commits_no_further_than_it_is_known_to_match()
    {
        // The follower's entries 3 and 4 differ from the leader's, and the short append does not cover them.
        ConsensusCore core = Create(Log(1, 1, 2, 2));
        core.Step(From(Two, MessageKind.AppendRequest, 3) with { Previous = new LogPosition(1, 1), Entries = Log(1, 1)[1..], Commit = 4 });
        Assert.Equal(2ul, core.CommitIndex);
        Assert.Equal(new LogPosition(4, 2), core.Last);
    }

    [Fact]
    public void An_old_append_does_not_shorten_the_log()
    {
        ConsensusCore core = Create(Log(1, 1, 1));
        core.Step(From(Two, MessageKind.AppendRequest, 1) with { Previous = new LogPosition(1, 1), Entries = Log(1, 1)[1..] });
        Assert.Equal(new LogPosition(3, 1), core.Last);
    }

    [Fact]
    public void An_old_snapshot_acknowledges_only_committed_entries()
    {
        // The follower's entries 3 and 4 may differ from the leader's.
        ConsensusCore core = Create(Log(1, 1, 2, 2));
        core.Step(From(Two, MessageKind.AppendRequest, 3) with { Previous = new LogPosition(2, 1), Commit = 2 });
        Run(core);
        core.Step(From(Two, MessageKind.InstallSnapshot, 3) with { Snapshot = new LogPosition(1, 1) });
        Assert.Equal(2ul, Assert.Single(Run(core).Messages).Previous.Index);
    }

    [Fact]
    public void A_read_is_not_confirmed_by_duplicate_responses_or_responses_to_earlier_rounds()
    {
        ConsensusCore core = Leader(5, out CountingProbes _);
        Assert.True(core.TryRequestRead(10));
        Run(core);
        Answer(core, Two, round: 1);
        Answer(core, Three, round: 1);
        Assert.Equal([new ReadConfirmation(10, core.CommitIndex)], Run(core).Reads);

        Assert.True(core.TryRequestRead(11));
        Run(core);
        Answer(core, Two, round: 1);
        Answer(core, Three, round: 1);
        Answer(core, Two, round: 0);
        Answer(core, Three, round: 0);
        Answer(core, Two, round: 2);
        Answer(core, Two, round: 2);
        Assert.Empty(Run(core).Reads);
        Answer(core, Three, round: 2);
        Assert.Equal([new ReadConfirmation(11, core.CommitIndex)], Run(core).Reads);
    }

    [Fact]
    public void Votes_from_an_earlier_term_do_not_count()
    {
        ConsensusCore core = Create([], voters: 5);
        Campaign(core);
        Run(core);
        Assert.Equal(ConsensusRole.Candidate, core.Role);
        core.Step(From(Two, MessageKind.VoteResponse, 1));
        Campaign(core);
        Run(core);
        Assert.Equal((ConsensusRole.Candidate, 2ul), (core.Role, core.Term));

        // Neither late responses from term 1 nor pre-votes for term 2 count as votes in term 2.
        core.Step(From(Three, MessageKind.VoteResponse, 1));
        core.Step(From(new NodeId(4), MessageKind.VoteResponse, 1));
        core.Step(From(Three, MessageKind.PreVoteResponse, 2));
        core.Step(From(new NodeId(4), MessageKind.PreVoteResponse, 2));
        core.Step(From(Two, MessageKind.VoteResponse, 2));
        core.Step(From(Two, MessageKind.VoteResponse, 2));
        Assert.Equal(ConsensusRole.Candidate, core.Role);
        core.Step(From(Three, MessageKind.VoteResponse, 2));
        Assert.Equal(ConsensusRole.Leader, core.Role);
    }

    [Fact]
    public void A_members_own_vote_and_entries_count_only_once_they_are_durable()
    {
        ConsensusCore core = Create([], voters: 1);
        core.Tick();
        Ready vote = core.TakeReady();
        Assert.Equal(new HardState(1, One), vote.Hard);
        Assert.Equal(ConsensusRole.Candidate, core.Role);
        for (int i = 0; i < 100; i++)
        {
            core.Tick();
        }

        core.Advance(vote);
        Assert.Equal((ConsensusRole.Leader, 1ul), (core.Role, core.Term));
        Ready entry = core.TakeReady();
        Assert.Single(entry.Entries);
        Assert.Equal(0ul, core.CommitIndex);
        core.Advance(entry);
        Assert.Equal(1ul, core.CommitIndex);
    }

    [Fact]
    public void Entries_truncated_during_their_write_do_not_count_as_durable()
    {
        ConsensusCore core = Create(Log(1));
        core.Step(From(Two, MessageKind.AppendRequest, 2) with { Previous = new LogPosition(1, 1), Entries = Log(1, 2, 2)[1..] });
        Ready writing = core.TakeReady();
        Assert.Equal(2, writing.Entries.Count);
        core.Step(
            From(Three, MessageKind.AppendRequest, 3) with { Previous = new LogPosition(1, 1), Entries = Log(1, 3, 3)[1..], Commit = 3 });
        core.Advance(writing);
        Ready next = core.TakeReady();
        Assert.Equal([1ul], next.Committed.Select(e => e.Index));
        Assert.Equal([(2ul, 3ul), (3ul, 3ul)], next.Entries.Select(e => (e.Index, e.Term)));
        core.Advance(next);
        Assert.Equal([(2ul, 3ul), (3ul, 3ul)], core.TakeReady().Committed.Select(e => (e.Index, e.Term)));
    }

    [Fact]
    public void A_committed_entry_is_never_replaced()
    {
        ConsensusCore core = Create(Log(1, 1));
        core.Step(From(Two, MessageKind.Heartbeat, 1) with { Commit = 2 });
        Assert.Throws<InvariantViolationException>(() =>
            core.Step(From(Three, MessageKind.AppendRequest, 2) with { Previous = new LogPosition(1, 1), Entries = Log(1, 2)[1..] }));
    }

    [Fact]
    public void Responses_from_non_members_and_misdirected_messages_are_ignored()
    {
        ConsensusCore core = Create([]);
        core.Step(From(new NodeId(9), MessageKind.HeartbeatResponse, 7));
        core.Step(From(new NodeId(9), MessageKind.AppendResponse, 7));
        core.Step(From(new NodeId(9), MessageKind.VoteResponse, 7));
        core.Step(From(new NodeId(9), MessageKind.PreVoteResponse, 7));
        core.Step(From(One, MessageKind.Heartbeat, 7));
        core.Step(new ConsensusMessage { Kind = MessageKind.Heartbeat, From = Two, To = Three, Term = 7 });
        Assert.Equal(0ul, core.Term);
        Assert.False(core.HasReady);
    }

    [Fact]
    public void A_term_lower_than_that_of_the_restored_log_is_raised_without_a_vote()
    {
        ConsensusCore core = new(
            Options(3), new ConsensusState { Hard = new HardState(3, Two), Start = new LogPosition(9, 5) }, new ScriptedJitter(0),
            new CountingProbes(() => false));
        Assert.Equal((5ul, 9ul), (core.Term, core.CommitIndex));
        Assert.Equal(new HardState(5, null), core.TakeReady().Hard);
    }

    [Fact]
    public void Take_and_advance_alternate()
    {
        ConsensusCore core = Create([]);
        Campaign(core);
        Ready ready = core.TakeReady();
        Assert.False(core.HasReady);
        Assert.Throws<InvariantViolationException>(() => core.TakeReady());
        core.Advance(ready);
        Assert.Throws<InvariantViolationException>(() => core.Advance(ready));
    }

    [Fact]
    public void Only_applied_positions_are_compacted()
    {
        ConsensusCore core = Create(Log(1, 1, 1));
        Assert.Throws<InvariantViolationException>(() => core.CompactTo(new LogPosition(2, 1)));
        core.Step(From(Two, MessageKind.Heartbeat, 1) with { Commit = 2 });
        Run(core);
        Assert.Throws<InvariantViolationException>(() => core.CompactTo(new LogPosition(2, 9)));
        core.CompactTo(new LogPosition(2, 1));
        core.CompactTo(new LogPosition(1, 1));
        Assert.Equal(new LogPosition(3, 1), core.Last);
    }

    [Fact]
    public void Hard_state_round_trips_and_garbage_is_refused()
    {
        foreach (HardState state in (HardState[])[default, new(7, null), new(ulong.MaxValue, new NodeId(int.MaxValue))])
        {
            Assert.Equal(state, HardState.Decode(state.Encode()));
        }

        Assert.Throws<FormatException>(() => HardState.Decode([]));
        Assert.Throws<FormatException>(() => HardState.Decode(new byte[HardState.EncodedBytes]));
        byte[] negative = new HardState(1, Two).Encode();
        negative[^1] = 0xFF;
        Assert.Throws<FormatException>(() => HardState.Decode(negative));
    }

    [Fact]
    public void Elections_that_end_without_a_leader_widen_the_jitter_up_to_a_bound()
    {
        RecordingJitter jitter = new();
        ConsensusCore core = new(Options(3), new ConsensusState(), jitter, new CountingProbes(() => false));
        for (int election = 0; election < 5; election++)
        {
            while (core.Role != ConsensusRole.PreCandidate)
            {
                core.Tick();
            }

            core.Step(From(Two, MessageKind.PreVoteResponse, core.Term + 1));
            Run(core);
            Assert.Equal(ConsensusRole.Candidate, core.Role);
            if (election % 2 == 0)
            {
                core.Step(From(Two, MessageKind.VoteResponse, core.Term) with { Rejected = true });
                core.Step(From(Three, MessageKind.VoteResponse, core.Term) with { Rejected = true });
                Assert.Equal(ConsensusRole.Follower, core.Role);
            }
        }

        Assert.Equal([10, 20, 40], jitter.Bounds.Distinct());

        // A message from a leader resets the backoff.
        core.Step(From(Two, MessageKind.Heartbeat, core.Term + 1));
        while (core.Role != ConsensusRole.PreCandidate)
        {
            core.Tick();
        }

        Assert.Equal(10, jitter.Bounds[^1]);
    }

    [Fact]
    public void A_membership_is_not_proposed_like_a_command()
    {
        ConsensusCore core = Leader(3, out CountingProbes _);
        Assert.Throws<ArgumentOutOfRangeException>(
            () => core.TryPropose(LogEntryKind.Membership, Membership.OfVoters(One).Encode(), out _));
    }

    [Fact]
    public void A_restored_member_follows_a_leader_whose_cluster_has_a_new_UID()
    {
        // The state comes from the cluster that was backed up. The entry that follows it founds the new cluster.
        Membership backedUp = new(Options(3).Members.Voters, [], new ClusterUid(7, IsOriginal: true));
        var restored = new ConsensusState
        {
            Hard = new HardState(2, null),
            Start = new LogPosition(4, 1),
            Applied = new LogPosition(4, 1),
            Membership = backedUp,
            Entries = [new LogEntry(5, 2, LogEntryKind.Membership, Options(3).Members.Encode())],
        };
        ConsensusCore core = new(Options(3), restored, new ScriptedJitter(0), new CountingProbes(() => false));
        core.Step(new ConsensusMessage { Kind = MessageKind.Heartbeat, From = Two, To = One, Term = 3, Cluster = 9 });
        Assert.Equal(Two, core.Leader);
    }

    private static ConsensusOptions Options(int voters) => new()
    {
        Self = One,
        Members = Membership.OfVoters(Enumerable.Range(1, voters).Select(i => new NodeId(i)).Reverse()),
        AppendEntriesMax = 3,
        AppendBytesMax = 64,
        InflightAppendsMax = 4,
        UncommittedBytesMax = 1000,
        PendingReadsMax = 6,
    };

    private static ConsensusCore Create(LogEntry[] log, int voters = 3, CountingProbes? probes = null) => new(
        Options(voters),
        new ConsensusState { Hard = new HardState(log.Length == 0 ? 0 : log[^1].Term, null), Entries = log },
        new ScriptedJitter(0),
        probes ?? new CountingProbes(() => false));

    private static LogEntry[] Log(params ulong[] terms) =>
        [.. terms.Select((term, i) => new LogEntry((ulong)i + 1, term, LogEntryKind.Command, ReadOnlyMemory<byte>.Empty))];

    /// <summary>Ticks until the core campaigns, then grants it enough pre-votes to become a candidate.</summary>
    private static void Campaign(ConsensusCore core)
    {
        for (int i = 0; i < 10; i++)
        {
            core.Tick();
        }

        core.Step(From(Two, MessageKind.PreVoteResponse, core.Term + 1));
        core.Step(From(Three, MessageKind.PreVoteResponse, core.Term + 1));
    }

    /// <summary>A leader whose empty entry is committed, with follower 2 replicating.</summary>
    private static ConsensusCore Leader(int voters, out CountingProbes probes)
    {
        probes = new CountingProbes(() => false);
        ConsensusCore core = Create([], voters, probes);
        Campaign(core);
        Run(core);
        foreach (NodeId voter in (NodeId[])[Two, Three])
        {
            core.Step(From(voter, MessageKind.VoteResponse, 1));
        }

        Run(core);
        foreach (NodeId voter in (NodeId[])[Two, Three])
        {
            core.Step(From(voter, MessageKind.AppendResponse, 1) with { Previous = new LogPosition(1, 0) });
        }

        Run(core);
        Run(core);
        Assert.Equal((ConsensusRole.Leader, 1ul), (core.Role, core.CommitIndex));
        return core;
    }

    /// <summary>Takes and advances one Ready, and returns a copy of its messages and reads.</summary>
    private static Taken Run(ConsensusCore core)
    {
        Ready ready = core.TakeReady();
        Taken taken = new([.. ready.Messages], [.. ready.Reads]);
        core.Advance(ready);
        return taken;
    }

    private static void Answer(ConsensusCore core, NodeId from, ulong round) =>
        core.Step(From(from, MessageKind.HeartbeatResponse, core.Term) with { ReadContext = round });

    private static Draft From(NodeId from, MessageKind kind, ulong term) => new(from, kind, term);

    private sealed record Taken(ImmutableArray<ConsensusMessage> Messages, ImmutableArray<ReadConfirmation> Reads);

    /// <summary>A builder for a message to node 1.</summary>
    private sealed record Draft(NodeId From, MessageKind Kind, ulong Term)
    {
        public LogPosition Previous { get; init; }

        public LogPosition Snapshot { get; init; }

        public LogEntry[] Entries { get; init; } = [];

        public ulong Commit { get; init; }

        public ulong ReadContext { get; init; }

        public bool Rejected { get; init; }

        public static implicit operator ConsensusMessage(Draft draft) => new()
        {
            Kind = draft.Kind,
            From = draft.From,
            To = One,
            Term = draft.Term,
            Previous = draft.Previous,
            Snapshot = draft.Snapshot,
            Entries = draft.Entries,
            Commit = draft.Commit,
            ReadContext = draft.ReadContext,
            Rejected = draft.Rejected,
        };
    }
}
