// Checks Raft's guarantees (dissertation, figure 3.2) and the guarantees of a Ready to its owner after every step of a cluster of cores.
//
// Promises are checked where a node makes them, because a broken one seldom does visible harm. Elections that the disks would merely allow
// are checked too: every node that could win must hold all committed entries, and no two may be able to win without a common voter.

using SimGraph.Cluster.Consensus;
using SimGraph.Properties.Consensus.Search;
using SimGraph.Properties.Tracing;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Log;

namespace SimGraph.Properties.Consensus;

internal sealed partial class ProtocolChecker(CoreNode[] nodes, CoreTrace? trace = null)
{
    private readonly Dictionary<ulong, NodeId> _leaders = [];
    private readonly Dictionary<(NodeId Voter, ulong Folder, ulong Term), NodeId> _votes = [];
    private readonly Dictionary<(ulong Index, ulong Term), (ulong Payload, ulong PreviousTerm)> _entries = [];
    private readonly List<LogEntry> _committed = [];
    private readonly List<ulong> _commitTerms = [];
    private ulong _newestLeaderTerm;

    public CoreNode[] Nodes => nodes;

    public int Elections => _leaders.Count;

    /// <summary>The node that has won the newest term; it may have lost its role since.</summary>
    public CoreNode? NewestLeader => _newestLeaderTerm == 0 ? null : nodes[_leaders[_newestLeaderTerm].Value - 1];

    /// <summary>Whether the newest leader has committed an entry of its term, so that no earlier leader's entries can return.</summary>
    public bool IsNewestTermCommitted => _committed.Count > 0 && _committed[^1].Term == _newestLeaderTerm;

    public ulong CommittedIndex => (ulong)_committed.Count;

    public int ReadsConfirmed { get; private set; }

    public int ReadsFailed { get; private set; }

    public int LeaseReads { get; private set; }

    public int MembershipChanges { get; private set; }

    public LogEntry Committed(ulong index) => _committed[(int)index - 1];

    /// <summary>Called after every operation on a node's core.</summary>
    public void OnStep(CoreNode node)
    {
        trace?.Observe(node);
        ConsensusCore core = node.Core!;
        if (core.Term < node.SeenTerm)
        {
            Fail("a term went back", $"n{node.Id} went from term {node.SeenTerm} to term {core.Term}");
        }

        node.SeenTerm = core.Term;
        if (core.Role == ConsensusRole.Leader && !_leaders.TryAdd(core.Term, node.Id))
        {
            if (_leaders[core.Term] != node.Id)
            {
                Fail("two leaders in one term", $"n{_leaders[core.Term]} is already the leader of term {core.Term}");
            }
        }
        else if (core.Role == ConsensusRole.Leader)
        {
            // Late votes can elect a leader whose term has ended. It need not hold the entries that later terms committed (figure 3.2).
            for (ulong i = node.CompactedTo + 1; i <= CommittedIndex && _commitTerms[(int)i - 1] <= core.Term; i++)
            {
                if (i > node.Snapshot.Index && node.HandedAt(i)?.Term != Committed(i).Term)
                {
                    Fail(
                        "a new leader lacks a committed entry",
                        $"n{node.Id} is elected without {DescribeCommitted(i)}",
                        "a leader needs a majority of the voters, and a voter "
                            + "refuses a candidate whose log ends in an older term than its own, or in the same term at a lower index.");
                }
            }
        }

        if (core.Role == ConsensusRole.Leader)
        {
            _newestLeaderTerm = Math.Max(_newestLeaderTerm, core.Term);
            int open = 0;
            for (int i = node.Handed.Count - 1; i >= 0 && node.Handed[i].Index > Math.Max(CommittedIndex, core.CommitIndex); i--)
            {
                open += node.Handed[i].Kind == LogEntryKind.Membership ? 1 : 0;
            }

            Require(open <= 1, node, "a leader has two changes of the membership under way");
        }

        CheckCommitIndex(node, core);
        if ((node.Promises.Check(core) ?? node.Office?.Broken) is { } broken)
        {
            Fail(broken.What, $"n{node.Id} {broken.Detail}", broken.Rule);
        }
    }

    /// <summary>Called after a Ready is taken.</summary>
    public void OnTaken(CoreNode node, ulong lastBefore)
    {
        Ready ready = node.Taken!;
        CheckVoteIsKept(node, ready);
        CheckMatches(node);
        for (int i = 0; i < ready.Committed.Count; i++)
        {
            Require(
                node.IsDurable(ready.Committed[i].Index, ready.Committed[i].Term), node,
                "an entry is handed out to be applied before it is durable");
        }

        for (int i = 0; i < ready.Entries.Count; i++)
        {
            LogEntry entry = ready.Entries[i];
            Require(i == 0 || entry.Index == ready.Entries[i - 1].Index + 1, node, "the entries of a Ready have a gap");
            Require(
                i > 0 || entry.Index <= (ready.Snapshot?.Index ?? lastBefore) + 1, node, "the entries of a Ready leave a gap to the log");
            ulong previousTerm = entry.Index == 1 ? 0
                : node.HandedAt(entry.Index - 1)?.Term
                ?? (ready.Snapshot is { } s && s.Index == entry.Index - 1 ? s.Term : Committed(entry.Index - 1).Term);
            (ulong, ulong) identity = (PayloadOf(entry), previousTerm);
            if (_entries.TryAdd((entry.Index, entry.Term), identity))
            {
                CheckNewEntry(node, entry, previousTerm);
            }
            else
            {
                Require(
                    _entries[(entry.Index, entry.Term)] == identity, node,
                    "two logs differ at or before an entry of equal index and term");
            }
        }
    }

    /// <summary>Called after a Ready is written to the disk.</summary>
    public void OnPersisted(CoreNode node)
    {
        if (node.Taken!.Entries.Count > 0 || node.Taken.Snapshot is not null)
        {
            CheckPossibleElections();
        }
    }

    /// <summary>Called before a message is sent: everything that the message promises must be durable.</summary>
    public void OnSend(CoreNode node, ConsensusMessage message)
    {
        RequirePromise(
            message.Kind == MessageKind.PreVoteResponse || message.Kind == MessageKind.PreVoteRequest
                || message.Term <= node.DurableHard.Term,
            node, message, "a message of a term that is not durable");
        NodeId? votedFor = message switch
        {
            { Kind: MessageKind.VoteRequest } => node.Id,
            { Kind: MessageKind.VoteResponse, Rejected: false } => message.To,
            _ => null,
        };
        if (votedFor is { } candidate)
        {
            RequirePromise(
                node.DurableHard.Term > message.Term || node.DurableHard.Vote == candidate, node, message, "a vote that is not durable");
            (NodeId, ulong, ulong) ballot = (node.Id, node.Folder, message.Term);
            if (!_votes.TryAdd(ballot, candidate) && _votes[ballot] is var first && first != candidate)
            {
                Fail("two votes in one term", $"n{node.Id} votes for n{candidate} in term {message.Term}, after it has voted for n{first}");
            }
        }

        // A later leader may have replaced the entries in the same Ready, as it could have just after it.
        if (message is { Kind: MessageKind.AppendResponse, Rejected: false } && message.Term == node.DurableHard.Term)
        {
            RequirePromise(
                message.Previous.Index <= node.DurableLastIndex, node, message, "an acknowledgement of entries that are not durable");
        }
    }

    /// <summary>Called when a node applies a Ready.</summary>
    public void OnApply(CoreNode node)
    {
        Ready ready = node.Taken!;
        for (int i = 0; i < ready.Committed.Count; i++)
        {
            LogEntry entry = ready.Committed[i];
            Require(entry.Index == node.AppliedIndex + 1, node, "committed entries are handed out twice, or with a gap");
            Require(entry.Index <= CommittedIndex, node, "an entry is applied that no leader committed");
            RequireSame(node, entry, Committed(entry.Index));
            node.Apply(entry);
        }

        CheckReads(node, ready);
    }

    /// <summary>The committed membership at an index, or null if there is none.</summary>
    public Membership? MembershipAt(ulong index)
    {
        for (ulong i = Math.Min(index, CommittedIndex); i > 0; i--)
        {
            if (Committed(i).Kind == LogEntryKind.Membership)
            {
                return Membership.Decode(Committed(i).Payload.Span);
            }
        }

        return null;
    }

    /// <summary>Called when a node has no more work.</summary>
    public void OnIdle(CoreNode node)
    {
        Require(node.Core!.Role == ConsensusRole.Leader || node.PendingReads.Count == 0, node, "a read was forgotten at a step-down");
        CheckMembership(node);
    }

    private void CheckCommitIndex(CoreNode node, ConsensusCore core)
    {
        if (core.CommitIndex < node.SeenCommit)
        {
            Fail("a commit index went back", $"n{node.Id} lowers it from entry {node.SeenCommit} to entry {core.CommitIndex}");
        }

        // A leader that removes itself steps down in the same step in which it commits the removal.
        if (core.Role == ConsensusRole.Leader || node.SeenLeadingTerm == core.Term)
        {
            ObserveCommit(node, core.CommitIndex);
            if (core.CommitIndex != node.SeenCommit && node.SeenLeadingTerm == core.Term && Committed(core.CommitIndex).Term != core.Term)
            {
                Fail(
                    "a leader commits an entry of an earlier term by counting",
                    $"n{node.Id} commits {RaftText.Of([Committed(core.CommitIndex)])}, but no entry of its own term {core.Term}");
            }

            node.SeenLeadingTerm = core.Term;
        }

        Require(core.CommitIndex <= CommittedIndex, node, "a follower is ahead of every leader's commit index");
        node.SeenCommit = core.CommitIndex;
    }

    private void ObserveCommit(CoreNode leader, ulong commit)
    {
        bool advances = CommittedIndex < commit;
        while (CommittedIndex < commit)
        {
            ulong index = CommittedIndex + 1;
            LogEntry? entry = leader.HandedAt(index);
            Require(entry is not null, leader, "a leader commits an entry that it never handed out");
            int holders = 0;
            int voters = 0;
            foreach (CoreNode node in nodes)
            {
                if (leader.Core!.Membership.IsVoter(node.Id))
                {
                    // The acknowledgement of a disk may arrive after that disk, and even the next one, is lost.
                    CoreNode? server = node.ServerOf(leader.Core.Membership.Find(node.Id));
                    voters++;
                    bool wasDamaged = node.Lost.Contains(new LogPosition(index, entry!.Term));
                    holders += wasDamaged || (server is not null && server.IsDurable(index, entry.Term)) ? 1 : 0;
                }
            }

            if (holders <= voters / 2)
            {
                Fail(
                    "an entry is committed that no quorum of the voters holds durably",
                    RaftText.NoQuorum(leader.Id, new LogPosition(index, entry!.Term), TermsAt(leader, entry)), RaftText.QuorumRule);
            }

            RequireOneStep(leader, entry!);
            _committed.Add(entry!);
            _commitTerms.Add(leader.Core!.Term);
        }

        for (ulong i = leader.SeenCommit + 1; i <= commit; i++)
        {
            if (leader.HandedAt(i) is { } entry)
            {
                RequireSame(leader, entry, Committed(i));
            }
        }

        if (advances)
        {
            CheckPossibleElections();
        }
    }

    /// <summary>Checks every election that the durable state permits, so that a run need not perform the unsafe one.</summary>
    private void CheckPossibleElections()
    {
        var elections = new PossibleElections(nodes);
        if (_committed.Count > 0 && elections.WinnerWithout(_committed[^1]) is { } winner)
        {
            Fail("a node could be elected without a committed entry", $"{winner}, but it lacks {DescribeCommitted(CommittedIndex)}");
        }

        if (elections.DisjointWinners() is { } winners)
        {
            Fail(
                "two nodes could be elected in one term",
                winners, "the quorums of any two memberships that can decide at the same time share a voter.");
        }
    }

    private (NodeId, ulong?)[] TermsAt(CoreNode leader, LogEntry entry) =>
    [
        .. nodes.Where(node => leader.Core!.Membership.IsVoter(node.Id))
            .Select(node => (node.Id, node.IsDurable(entry.Index, entry.Term) ? entry.Term : node.DurableTermAt(entry.Index))),
    ];

    /// <summary>Consecutive memberships differ by at most one voter, so that their quorums overlap.</summary>
    private void RequireOneStep(CoreNode leader, LogEntry entry)
    {
        if (entry.Kind == LogEntryKind.Membership && MembershipAt(CommittedIndex) is { } before)
        {
            MembershipChanges++;
            Membership now = Membership.Decode(entry.Payload.Span);
            int changed = before.Voters.Count(voter => !now.IsVoter(voter.Id)) + now.Voters.Count(voter => !before.IsVoter(voter.Id));
            Require(changed <= 1, leader, "a change of the membership changes more than one voter");
            Require(
                before.Voters.Concat(before.Learners).All(member => member.Incarnation != 0
                    || now.Find(member.Id) is not { } recorded || nodes[member.Id.Value - 1].Is(recorded)),
                leader, "a membership records a data folder that was already lost");
        }
    }

    private void RequireSame(CoreNode node, LogEntry entry, LogEntry committed)
    {
        if (entry.Term != committed.Term || PayloadOf(entry) != PayloadOf(committed))
        {
            Fail(
                "a committed entry changed",
                $"n{node.Id} treats its {RaftText.Of([entry])} as committed, instead of {DescribeCommitted(committed.Index)}");
        }
    }

    private static ulong PayloadOf(LogEntry entry)
    {
        ulong hash = (ulong)entry.Kind;
        foreach (byte part in entry.Payload.Span)
        {
            hash = ObjectGraphHash.Append(hash, part);
        }

        return hash;
    }

    private void Require(bool condition, CoreNode node, string what)
    {
        if (!condition)
        {
            Fail(what, $"on n{node.Id}");
        }
    }

    private void RequirePromise(bool condition, CoreNode node, ConsensusMessage message, string what)
    {
        if (!condition)
        {
            Fail(
                what, $"n{node.Id} sends \"{RaftText.Of(message)}\" to n{message.To}, while its disk has only "
                    + $"{RaftText.Of(node.DurableHard)}, and a log up to entry {node.DurableLastIndex}",
                "a node writes its term, its vote and its entries to disk before it sends a message that depends on them.");
        }
    }

    private void Fail(string what, string detail, string? rule = null) => throw new ProtocolViolationException(
        ViolationClass.Safety, what, detail, rule, RaftText.Grouped(nodes.Select(static node => (node.Id, node.Describe()))));

    private string DescribeCommitted(ulong index) => $"{RaftText.Of([Committed(index)])}, "
        + $"which n{_leaders.GetValueOrDefault(_commitTerms[(int)index - 1])} has committed in term {_commitTerms[(int)index - 1]}";
}
