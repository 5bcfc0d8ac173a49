using SimGraph.Cluster.Consensus;
using SimGraph.Runtime.Concurrency;
using SimGraph.Storage.Log;

namespace SimGraph.Replication.Node;

/// <summary>A node's status, written by the loop at the end of each turn and readable from any thread.</summary>
/// <param name="self">The node.</param>
/// <param name="stallLimit">How long a wait for the disk, or for room in the log, is normal.</param>
internal sealed class PublishedStatus(NodeId self, TimeSpan stallLimit)
{
    private readonly object _gate = new();
    private readonly FollowerLags _lags = new();
    private readonly AsyncSignal _reached = new();
    private ulong _awaitedIndex = ulong.MaxValue;
    private ConsensusRole _role;
    private ulong _term;
    private NodeId? _leader;
    private Membership? _membership;
    private ulong _commitIndex;
    private ulong _appliedIndex;
    private ulong _announcedIndex;
    private bool _cannotAnswer;
    private LogPosition _logStart;
    private LogPosition _last;
    private ulong _uncertainTerm;
    private LogPosition _durable;
    private long _logBytes;
    private int _waitingRequests;
    private bool _isStateStalled;
    private TimeSpan? _turnBegan;
    private TimeSpan? _turnEnded;
    private TimeSpan? _logFullSince;
    private TimeSpan? _behindSince;

    /// <summary>A turn that waits for the disk publishes nothing, so only its beginning shows the wait.</summary>
    public void BeginTurn(bool isStateStalled, TimeSpan now)
    {
        lock (_gate)
        {
            _isStateStalled = isStateStalled;
            _turnBegan = now;
        }
    }

    /// <summary>Takes the signs that the cluster may be ahead, for the next <see cref="Publish"/>. Only the loop uses them.</summary>
    /// <param name="announcedIndex">The newest entry that a peer has called committed.</param>
    /// <param name="cannotAnswer">Whether messages to the leader are held up. A leader tells a silent follower of no entries.</param>
    public void ObservePeers(ulong announcedIndex, bool cannotAnswer) => (_announcedIndex, _cannotAnswer) = (announcedIndex, cannotAnswer);

    public void Publish(ConsensusCore core, ulong appliedIndex, LogPosition durable, int waitingRequests, TimeSpan now)
    {
        bool isReached;
        lock (_gate)
        {
            _turnBegan = null;
            _turnEnded = now;
            _logFullSince = !core.IsLogFull ? null : core.Start == _logStart ? _logFullSince ?? now : now;
            bool isBehind = _cannotAnswer || appliedIndex < Math.Max(core.Last.Index, _announcedIndex);
            _behindSince = !isBehind ? null : appliedIndex == _appliedIndex ? _behindSince ?? now : now;
            _role = core.Role;
            _term = core.Term;
            _leader = core.Leader;
            _membership = core.Membership;
            _commitIndex = core.CommitIndex;
            _appliedIndex = appliedIndex;
            _logStart = core.Start;
            _last = core.Last;
            _uncertainTerm = core.UncertainTerm;
            _durable = durable;
            _logBytes = core.LogBytes;
            _waitingRequests = waitingRequests;
            _lags.Observe(core, now);
            isReached = appliedIndex >= _awaitedIndex;
            _awaitedIndex = isReached ? ulong.MaxValue : _awaitedIndex;
        }

        if (isReached)
        {
            _reached.Set();
        }
    }

    /// <summary>Waits until the status has this applied index. One caller at a time.</summary>
    public async Task WaitUntilAppliedAsync(ulong index, CancellationToken cancellationToken)
    {
        while (!HasApplied(index))
        {
            await _reached.WaitAsync(cancellationToken);
        }
    }

    /// <summary>The last published status, with the current queue lengths and lags.</summary>
    public ReplicaStatus Read(int queuedEvents, long queuedBytes, string? refusal, NodeId? existingMember, TimeSpan now)
    {
        lock (_gate)
        {
            return new ReplicaStatus
            {
                Self = self,
                Role = _role,
                Term = _term,
                Leader = _leader,
                Membership = _membership,
                CommitIndex = _commitIndex,
                AppliedIndex = _appliedIndex,
                LogStart = _logStart,
                Last = _last,
                UncertainTerm = _uncertainTerm,
                Durable = _durable,
                LogBytes = _logBytes,
                IsLogFull = now - _logFullSince >= stallLimit,
                IsStateStalled = _isStateStalled,
                IsDiskStalled = now - _turnBegan >= stallLimit,
                IsOutdated = now - _turnEnded >= stallLimit,
                IsLeftBehind = now - _behindSince >= stallLimit,
                WaitingRequests = _waitingRequests,
                QueuedEvents = queuedEvents,
                QueuedBytes = queuedBytes,
                Refusal = refusal,
                ExistingMember = existingMember,
                Followers = _lags.Read(now),
            };
        }
    }

    private bool HasApplied(ulong index)
    {
        lock (_gate)
        {
            _awaitedIndex = _appliedIndex >= index ? ulong.MaxValue : index;
            return _appliedIndex >= index;
        }
    }
}
