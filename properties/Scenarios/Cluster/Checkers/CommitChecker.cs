// Checks that committed entries are never lost or changed (Raft: state machine safety and leader completeness), that every node applies
// them in order without gaps, and that replicas with the same applied prefix have the same state. The first node that commits an index
// defines its entry, and all others are compared with it. At that moment a quorum must hold the entry on disk. The quorum is of the newest
// committed membership, which the leader may have left since it counted, or of a later one that a node follows.

using System.IO.Hashing;
using SimGraph.Cluster.Consensus;
using SimGraph.Properties.Tracing;
using SimGraph.Replication.StateMachine;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Log;

namespace SimGraph.Properties.Cluster.Checkers;

internal sealed class CommitChecker(ICheckedWorld world, DurableLogs logs, FollowedMemberships memberships)
{
    private readonly List<CommittedEntry> _entries = [new CommittedEntry(0, 0)];
    private readonly SortedDictionary<NodeId, ulong> _committed = [];
    private readonly SortedDictionary<NodeId, ulong> _applied = [];
    private readonly SortedDictionary<NodeId, string> _origins = [];

    /// <summary>Called in log order, when the first node commits an entry.</summary>
    public Action<LogEntry>? FirstCommitted { get; set; }

    /// <summary>The newest index that some node knows to be committed.</summary>
    public ulong Newest => (ulong)_entries.Count - 1;

    /// <summary>The highest index that some node has applied.</summary>
    public ulong NewestApplied { get; private set; }

    /// <summary>The newest membership that some node knows to be committed; null before the first.</summary>
    public Membership? Membership { get; private set; }

    /// <summary>The index of the entry that holds <see cref="Membership"/>.</summary>
    public ulong MembershipIndex { get; private set; }

    /// <summary>Whether some node has committed this index with this term.</summary>
    public bool IsCommitted(LogPosition position) => position.Index <= Newest && _entries[(int)position.Index].Term == position.Term;

    public ulong AppliedBy(NodeId node) => _applied.GetValueOrDefault(node);

    public ulong CommittedBy(NodeId node) => _committed.GetValueOrDefault(node);

    /// <summary>The term of the committed entry at an index, and the state's digest after it if a node has applied it.</summary>
    public (ulong Term, UInt128? Digest) At(ulong index)
    {
        CommittedEntry entry = _entries[(int)index];
        return (entry.Term, entry.Digest);
    }

    public void Restarted(NodeId node, LogPosition last, ReplicatedStateMachine state)
    {
        LogPosition applied = state.Applied;
        _committed[node] = applied.Index;
        _applied[node] = applied.Index;
        NewestApplied = Math.Max(NewestApplied, applied.Index);
        _origins[node] = $"what it recovered from its disk at entry {applied.Index}";
        CheckPosition(node, applied, "the recovered state");
        if (last.Index < applied.Index)
        {
            world.Fail(
                ViolationClass.Safety, "commit.log-behind-state",
                $"n{node} restarted with a log that ends at {last.Index}, before its state at {applied.Index}");
        }

        CompareDigest(node, applied, state);
    }

    public void Committed(NodeId node, LogEntry entry)
    {
        ulong expected = _committed[node] + 1;
        if (entry.Index != expected)
        {
            world.Fail(
                ViolationClass.Safety, "commit.out-of-order",
                $"n{node} commits entry {entry.Index} after entry {expected - 1}");
            return;
        }

        _committed[node] = entry.Index;

        ulong hash = Fingerprint(entry);
        if (entry.Index > Newest)
        {
            CheckQuorum(node, entry);
            _entries.Add(new CommittedEntry(entry.Term, hash) { By = node });
            CheckMembership(entry);
            world.Count("cluster.commits");
            FirstCommitted?.Invoke(entry);
            return;
        }

        CommittedEntry first = _entries[(int)entry.Index];
        if (first.Term != entry.Term || first.Hash != hash)
        {
            world.Fail(
                ViolationClass.Safety,
                "commit.changed",
                $"n{node} commits entry {entry.Index} of term {entry.Term}, but n{first.By} has already committed entry {entry.Index} "
                    + $"of term {first.Term}{(first.Term == entry.Term ? " with other content" : string.Empty)}",
                "every later leader holds all committed entries, and a follower commits only what matches its leader's log.");
        }
    }

    public void Applied(NodeId node, LogEntry entry, ReplicatedStateMachine state)
    {
        if (entry.Index != AppliedBy(node) + 1 || entry.Index > _committed[node])
        {
            world.Fail(
                ViolationClass.Safety, "replica.applied-out-of-order",
                $"n{node} applies entry {entry.Index} after entry {AppliedBy(node)}, and entry {_committed[node]} is committed");
            return;
        }

        _applied[node] = entry.Index;
        NewestApplied = Math.Max(NewestApplied, entry.Index);
        if (state.AppliedIndex != entry.Index)
        {
            world.Fail(
                ViolationClass.Safety, "replica.applied-index",
                $"n{node} applied entry {entry.Index}, but its state reports {state.AppliedIndex}");
        }

        CommittedEntry first = _entries[(int)entry.Index];
        if (first.Digest is null)
        {
            _entries[(int)entry.Index] = first with { Digest = state.Digest };
        }
        else if (first.Digest != state.Digest)
        {
            world.Fail(
                ViolationClass.Safety, "replica.diverged",
                $"n{node} has another state than the first replica after it applied entry {entry.Index}: {RaftText.ContentOf(entry)}"
                    + $"\nBoth have applied the same entries. The state of n{node} began with {_origins[node]}.");
        }
    }

    public void StateFlushed(NodeId node, LogPosition position)
    {
        CheckPosition(node, position, "a state that it made durable");
        world.Count("cluster.states-flushed");
    }

    public void SnapshotInstalled(NodeId node, LogPosition position, ReplicatedStateMachine state)
    {
        _origins[node] = $"the snapshot that it received and installed at entry {position.Index}";
        CheckPosition(node, position, "a snapshot it installed");
        if (position.Index < AppliedBy(node))
        {
            world.Fail(
                ViolationClass.Safety, "replica.went-back",
                $"n{node} installed a snapshot at {position.Index} after applying {AppliedBy(node)}");
        }

        _committed[node] = position.Index;
        _applied[node] = position.Index;
        CompareDigest(node, position, state);
        world.Count("cluster.snapshots-installed");
    }

    private static ulong Fingerprint(LogEntry entry) => XxHash3.HashToUInt64(entry.Payload.Span, (long)entry.Kind);

    /// <summary>
    /// Consecutive memberships differ by at most one voter, so that their quorums overlap (Raft dissertation, section 4.1).
    /// </summary>
    private void CheckMembership(LogEntry entry)
    {
        if (entry.Kind != LogEntryKind.Membership)
        {
            return;
        }

        var now = Membership.Decode(entry.Payload.Span);
        if (Membership is { } before)
        {
            int changed = before.Voters.Count(voter => !now.IsVoter(voter.Id)) + now.Voters.Count(voter => !before.IsVoter(voter.Id));
            if (changed > 1)
            {
                world.Fail(ViolationClass.Safety, "membership.two-at-once", $"entry {entry.Index} turns '{before}' into '{now}'");
            }
            else if (MembershipSteps.FindMistake(before, now) is { } mistake)
            {
                world.Fail(
                    ViolationClass.Safety, "membership.side-effect", $"entry {entry.Index} turns '{before}' into '{now}', and {mistake}");
            }

            world.Count("cluster.membership-changes");
        }

        Membership = now;
        MembershipIndex = entry.Index;
    }

    private void CheckQuorum(NodeId node, LogEntry entry)
    {
        var position = new LogPosition(entry.Index, entry.Term);
        if (!(Membership is { } committed && IsHeldByQuorum(committed, position))
            && !memberships.All.Any(followed => followed.Index >= MembershipIndex && IsHeldByQuorum(followed.Membership, position)))
        {
            world.Fail(
                ViolationClass.Safety, "commit.not-on-a-quorum-of-disks", RaftText.NoQuorum(node, position, TermsAt(node, position)),
                RaftText.QuorumRule);
        }
    }

    private (NodeId, ulong?)[] TermsAt(NodeId leader, LogPosition position) =>
    [
        .. (memberships.Of(leader)?.Membership.Voters ?? [])
            .Select(voter => (voter.Id, logs.Holds(voter.Id, position) ? position.Term : logs.TermAt(voter.Id, position.Index))),
    ];

    // Does not use the system's quorum rule, so that a defect in that rule cannot hide itself.
    private bool IsHeldByQuorum(Membership membership, LogPosition position) =>
        membership.Voters.Length > 0 && membership.Voters.Count(voter => logs.Holds(voter.Id, position)) > membership.Voters.Length / 2;

    private void CheckPosition(NodeId node, LogPosition position, string what)
    {
        if (position.Index > Newest || (position.Index > 0 && _entries[(int)position.Index].Term != position.Term))
        {
            world.Fail(
                ViolationClass.Safety,
                "commit.snapshot-of-uncommitted",
                $"n{node} has {what} at {position.Index} of term {position.Term}, which is not what was committed");
        }
    }

    private void CompareDigest(NodeId node, LogPosition position, ReplicatedStateMachine state)
    {
        if (position.Index <= Newest && _entries[(int)position.Index].Digest is { } first && first != state.Digest)
        {
            world.Fail(
                ViolationClass.Safety, "replica.diverged",
                $"the state of n{node}, {_origins[node]}, differs from the state of the first replica that applied this entry");
        }
    }

    private sealed record CommittedEntry(ulong Term, ulong Hash)
    {
        /// <summary>The node that committed it first.</summary>
        public NodeId By { get; init; }

        public UInt128? Digest { get; init; }
    }
}
