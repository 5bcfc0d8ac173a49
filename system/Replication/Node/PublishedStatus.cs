using SimGraph.Cluster.Consensus;
using SimGraph.Storage.Log;

namespace SimGraph.Replication.Node;

/// <summary>A node's status, written by the loop at the end of each turn and readable from any thread.</summary>
internal sealed class PublishedStatus(NodeId self)
{
    private readonly object _gate = new();
    private readonly FollowerLags _lags = new();
    private ConsensusRole _role;
    private ulong _term;
    private NodeId? _leader;
    private Membership? _membership;
    private ulong _commitIndex;
    private ulong _appliedIndex;
    private LogPosition _logStart;
    private LogPosition _last;
    private ulong _uncertainTerm;
    private LogPosition _durable;
    private long _logBytes;
    private int _waitingRequests;

    public void Publish(ConsensusCore core, ulong appliedIndex, LogPosition durable, int waitingRequests, TimeSpan now)
    {
        lock (_gate)
        {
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
        }
    }

    /// <summary>The last published status, with the current queue lengths and lags.</summary>
    public ReplicaStatus Read(int queuedEvents, long queuedBytes, string? refusal, TimeSpan now)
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
                WaitingRequests = _waitingRequests,
                QueuedEvents = queuedEvents,
                QueuedBytes = queuedBytes,
                Refusal = refusal,
                Followers = _lags.Read(now),
            };
        }
    }
}
