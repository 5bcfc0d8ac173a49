// The Raft core: messages and ticks in, a Ready out. No I/O, no tasks, no clock, no logging; a function of its inputs and of the election
// jitter. Source: D. Ongaro, "Consensus: Bridging Theory and Practice" (2014), chapters 3 (election, replication), 5 (snapshots), 6.4
// (reads), 9.6 (pre-vote), 4.2.3 / 6.2 (leader stickiness, a leader that loses its quorum steps down), 4 (membership), 3.10 (leadership
// transfer) and 6.4.1 (leases). The split into Tick, Step and Ready follows etcd. docs/database/consensus.md has the overall design.
//
// Obligations of the owner:
//   - One thread at a time. Take and Advance alternate; Step, Tick, TryPropose, TryRequestRead may come between them.
//   - Follow the order that Ready defines: persist first, then promise. A crash loses the core; restart from the durable state.
//   - Messages may be lost, delayed, duplicated and reordered, but must be intact and come from the member that they name.
//   - Step InstallSnapshot only once all its bytes have arrived. Ready.Snapshot then indicates whether to install them: with no
//     Ready.Snapshot for that position the snapshot was not needed. When several were stepped, Ready.Snapshot names the newest that
//     is needed.
//   - On an outgoing InstallSnapshot the owner sends its newest snapshot (not older than the message's position), sets Snapshot to that
//     position and SnapshotMembership to the membership as of it, and reports the result with ReportSnapshot; until then the follower gets
//     heartbeats only.
//   - The membership of the newest applied Membership entry is kept with the state and comes back in ConsensusState.Membership.
//   - For leases: report the owner's monotonic clock with ObserveClock, at least before each Tick and right before TryLeaseRead.
//   - CompactTo should leave a tail of entries before the newest snapshot, or a slow follower needs one snapshot after another.
//
// Durability (dissertation 3.8): everything that Ready.Messages promises is in Hard, Entries and Snapshot of the same or an earlier Ready,
// because each Ready takes all of them at once. The node's own vote and its own entries count only after the Advance that confirms them.
//
// An InvariantViolationException from any method means that this node or a peer broke the protocol (a disk that lost acknowledged writes,
// two machines with one id). The owner must stop the process.

using SimGraph.Runtime;
using SimGraph.Runtime.Probes;
using SimGraph.Storage.Log;

namespace SimGraph.Cluster.Consensus;

/// <summary>One member of a Raft group, without its disk, network and clock. Not thread-safe.</summary>
public sealed partial class ConsensusCore
{
    // Messages beyond this limit are dropped, as a network might drop them. Only an owner that keeps calling Step without TakeReady reaches
    // it.
    private const int OutboxMax = 8192;
    private const int CommittedPerReadyMax = 1024;

    private readonly ConsensusOptions _options;
    private readonly Random _electionJitter;
    private readonly IProbes _probes;
    private readonly ConsensusLog _log;
    private readonly VoteTally _votes = new();
    private readonly ReadRounds _reads = new();
    private readonly Ready _ready = new();
    private readonly List<ReadConfirmation> _confirmedReads = [];
    private readonly List<ulong> _failedReads = [];
    private List<ConsensusMessage> _outbox = [];

    private HardState _hard;
    private HardState _hardHandedOut;
    private ulong _committedHandedOut;
    private LogPosition? _snapshotToInstall;
    private bool _readyIsOut;
    private ulong _now;

    // A response is addressed to the requester's data folder, because this node's membership may still name the previous one.
    private ulong _requesterFolder;

    /// <param name="options">Configuration and limits; validated here.</param>
    /// <param name="restored">The state that the owner recovered from disk.</param>
    /// <param name="electionJitter">Draws the election timeouts.</param>
    /// <param name="probes">Receives coverage probes.</param>
    public ConsensusCore(ConsensusOptions options, ConsensusState restored, Random electionJitter, IProbes probes)
    {
        ArgumentNullException.ThrowIfNull(options);
        ArgumentNullException.ThrowIfNull(restored);
        ArgumentNullException.ThrowIfNull(electionJitter);
        ArgumentNullException.ThrowIfNull(probes);
        options.Validate();
        _options = options;
        _electionJitter = electionJitter;
        _probes = probes;
        _log = new ConsensusLog(restored.Start, restored.Entries);
        LogPosition applied = restored.Applied.Index > restored.Start.Index ? restored.Applied : restored.Start;
        Invariant.Check(_log.Holds(applied), "the log holds what the state machine applied last");
        CommitIndex = applied.Index;
        _committedHandedOut = applied.Index;
        _hard = restored.Hard;
        _hardHandedOut = restored.Hard;

        // A crash between installing a snapshot and writing the term that came with it leaves the term lower than the log's last term.
        // Raising the term without a vote is what any message of that term would do.
        if (_hard.Term < _log.Last.Term)
        {
            _hard = new HardState(_log.Last.Term, null);
        }

        RestoreCut(restored.Cut);
        RestoreMembership(restored, applied);
        RestartElectionTimer();

        // Lease promises made before a restart are not persisted, so the node honours the longest one that it could have made (6.4.1).
        _stickyUntilTick = options.LeaseDriftBound is not null && _hard.Term > 0 ? (ulong)options.ElectionTimeoutTicks : 0;
    }

    /// <summary>The leader of this term, as far as this node knows.</summary>
    public NodeId? Leader { get; private set; }

    public ConsensusRole Role { get; private set; }

    /// <summary>The newest term that this node has seen.</summary>
    public ulong Term => _hard.Term;

    /// <summary>Highest index known to be committed. After a restart it begins at the applied index.</summary>
    public ulong CommitIndex { get; private set; }

    /// <summary>The log holds the entries after this position.</summary>
    public LogPosition Start => _log.Start;

    /// <summary>The last entry of the log, durable or not.</summary>
    public LogPosition Last => _log.Last;

    /// <summary>True when <see cref="TakeReady"/> has something to hand out; false between Take and Advance.</summary>
    public bool HasReady =>
        !_readyIsOut &&
        (_log.HasUnwritten
            || _outbox.Count > 0
            || _hard != _hardHandedOut
            || _committedHandedOut < Math.Min(CommitIndex, _log.DurableIndex)
            || _confirmedReads.Count > 0
            || _failedReads.Count > 0
            || _snapshotToInstall is not null
            || CanBeginReadRound);

    /// <summary>Returns all pending work; <see cref="Advance"/> must follow before the next call.</summary>
    public Ready TakeReady()
    {
        Invariant.Check(!_readyIsOut, "Advance follows each TakeReady");
        _readyIsOut = true;
        if (Role == ConsensusRole.Leader)
        {
            // Proposals are sent here rather than one by one, so that all proposals since the last Ready form one batch.
            ReplicateToAll();
            BeginReadRound();
        }

        Ready ready = _ready;
        if (_hard != _hardHandedOut)
        {
            ready.Hard = _hard;
            (ready.LostTerm, _lossToRecord) = (_lossToRecord, 0);
            _hardHandedOut = _hard;
        }

        ready.Snapshot = _snapshotToInstall;
        _snapshotToInstall = null;
        HandOutCommitted(ready.CommittedList);
        _log.HandOutUnwritten(ready.EntryList);
        (ready.MessageList, _outbox) = (_outbox, ready.MessageList);
        ready.ReadList.AddRange(_confirmedReads);
        _confirmedReads.Clear();
        ready.FailedReadList.AddRange(_failedReads);
        _failedReads.Clear();
        return ready;
    }

    /// <summary>Confirms that all the work in <paramref name="ready"/> is done.</summary>
    public void Advance(Ready ready)
    {
        Invariant.Check(_readyIsOut && ReferenceEquals(ready, _ready), "Advance gets the Ready that was taken");
        _readyIsOut = false;
        HardState? durable = ready.Hard;
        ready.Clear();
        _log.MarkHandedOutDurable();
        if (durable is { } hard)
        {
            CountOwnVote(hard);
        }

        if (Role == ConsensusRole.Leader)
        {
            AdvanceCommit();
        }
    }

    /// <summary>Advances the time by one tick, which drives elections, heartbeats and the leader's quorum check.</summary>
    public void Tick()
    {
        _now++;
        if (Role == ConsensusRole.Leader)
        {
            TickLeader();
        }
        else
        {
            TickElection();
        }
    }

    /// <summary>
    /// Processes a message. Messages for other nodes and responses from non-members are ignored. A non-member may still lead or request a
    /// vote, because it may know a membership that this node does not know yet (4.1).
    /// </summary>
    /// <param name="message">The received message.</param>
    /// <param name="incarnation">The sender's data folder, from the connection's handshake; 0 if incarnations are not tracked.</param>
    public void Step(ConsensusMessage message, ulong incarnation = 0)
    {
        ArgumentNullException.ThrowIfNull(message);
        if (message.From == _options.Self || !IsForThisNode(message))
        {
            return;
        }

        int sender = SlotOfSender(message.From, incarnation);
        if (sender < 0 && IsAnswer(message.Kind))
        {
            return;
        }

        _requesterFolder = incarnation;
        if (message.Term < Term)
        {
            AnswerStaleTerm(message);
            return;
        }

        if (message.Term > Term && !TryEnterTermOf(message))
        {
            return;
        }

        switch (message.Kind)
        {
            case MessageKind.PreVoteRequest:
                OnPreVoteRequest(message);
                break;
            case MessageKind.VoteRequest when WouldBreakLease(message):
                SendVote(MessageKind.VoteResponse, message.From, Term, granted: false);
                break;
            case MessageKind.VoteRequest:
                OnVoteRequest(message);
                break;
            case MessageKind.PreVoteResponse:
            case MessageKind.VoteResponse:
                OnVoteResponse(message, sender);
                break;
            case MessageKind.AppendRequest:
                FollowLeader(message.From);
                OnAppendRequest(message);
                break;
            case MessageKind.Heartbeat:
                FollowLeader(message.From);
                OnHeartbeat(message);
                break;
            case MessageKind.InstallSnapshot:
                FollowLeader(message.From);
                OnInstallSnapshot(message);
                break;
            case MessageKind.TimeoutNow:
                FollowLeader(message.From);
                OnTimeoutNow();
                break;
            case MessageKind.AppendResponse when Role == ConsensusRole.Leader:
                OnAppendResponse(message, _progress[sender]);
                break;
            case MessageKind.HeartbeatResponse when Role == ConsensusRole.Leader:
                OnHeartbeatResponse(message, sender);
                break;
            default:
                break;
        }
    }

    private void HandOutCommitted(List<LogEntry> target)
    {
        ulong last = Math.Min(CommitIndex, _log.DurableIndex);
        while (_committedHandedOut < last && target.Count < CommittedPerReadyMax)
        {
            _committedHandedOut++;
            target.Add(_log[_committedHandedOut]);
        }
    }

    private void CommitTo(ulong index)
    {
        if (index <= CommitIndex)
        {
            return;
        }

        Invariant.Check(index <= _log.Last.Index, "only entries that the log holds are committed");
        if (Role == ConsensusRole.Leader)
        {
            for (ulong i = CommitIndex + 1; i <= index; i++)
            {
                _uncommittedBytes -= ConsensusLog.CostOf(_log[i]);
            }
        }

        CommitIndex = index;
        ForgetFormerMemberships();
    }

    private void Send(ConsensusMessage message)
    {
        if (_outbox.Count >= OutboxMax)
        {
            _probes.Reachable("raft.outbox-full");
            return;
        }

        // A candidate or leader holds all committed entries. A responder may still hold a first entry that another leader has replaced, and
        // with it a different UID.
        message.Cluster = IsAnswer(message.Kind) ? 0 : Membership.Cluster.Value;
        message.Folder = IsAnswer(message.Kind) ? _requesterFolder : FolderOf(message.To);
        _outbox.Add(message);
    }

    private static bool IsAnswer(MessageKind kind) =>
        kind is MessageKind.PreVoteResponse or MessageKind.VoteResponse or MessageKind.AppendResponse or MessageKind.HeartbeatResponse;
}
