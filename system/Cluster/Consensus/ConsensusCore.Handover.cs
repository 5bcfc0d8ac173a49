// A handover is a transfer to whichever voter can take it, by a leader that stops or cannot serve. The leader does not choose from what it
// knows, because its best follower may have just failed. It sends heartbeats, and asks the first voter that answers and holds the entire
// log. If that one does not campaign soon, it asks another.
//
// A node that stops or stalls ignores TimeoutNow, so a stall of all replicas causes no transfer. A stalled leader that finds nobody to ask
// steps down.

using SimGraph.Runtime.Probes;

namespace SimGraph.Cluster.Consensus;

public sealed partial class ConsensusCore
{
    private const int SuccessorsPerElectionTimeout = 4;

    [LongLived(RetentionReason.OnePerMachine)]
    private NodeId[]? _askedSuccessors;

    private int _handoverTicksLeft;

    /// <summary>
    /// Whether this node ignores a leader's request to take over. It still campaigns after a timeout, because it may be the only node that
    /// can win.
    /// </summary>
    public bool DeclinesTransfers { get; set; }

    /// <summary>True during a handover. The owner should propose nothing meanwhile, so that a follower can catch up.</summary>
    public bool IsHandingOver => Role == ConsensusRole.Leader && _handoverTicksLeft > 0;

    /// <summary>Whether this node leads, the other voters that answer are a quorum without it, and it still reaches one of them.</summary>
    public bool IsReplaceable
    {
        get
        {
            FollowerProgress[] others = Array.FindAll(_progress, one => one.IsVoter && one.Id != _options.Self && HasRecentContact(one));
            return Role == ConsensusRole.Leader && others.Length >= Quorum.Size(_voterCount) && !Array.TrueForAll(others, IsInterrupted);

            static bool IsInterrupted(FollowerProgress follower) => follower is { State: FollowerState.Probe, Match: > 0 };
        }
    }

    /// <summary>Begins a handover, which ends within an election timeout. False if this node does not lead, or is the only voter.</summary>
    public bool TryBeginHandover()
    {
        if (Role != ConsensusRole.Leader || (_voterCount == 1 && IsVoter))
        {
            return false;
        }

        _probes.Reachable("raft.handover-begun");
        _handoverTicksLeft = _options.ElectionTimeoutTicks;
        _askedSuccessors = null;
        SendHeartbeats();
        return true;
    }

    private void ConsiderSuccessor(FollowerProgress follower)
    {
        bool isWanted = IsHandingOver && _transferTarget is null;
        if (isWanted && follower.IsVoter && follower.Match == _log.Last.Index && _askedSuccessors?.Contains(follower.Id) != true)
        {
            _askedSuccessors = [.. _askedSuccessors ?? [], follower.Id];
            BeginTransfer(follower.Id);
        }
    }

    private void TickHandover()
    {
        _handoverTicksLeft--;
        int patience = Math.Max(_options.HeartbeatTicks, _options.ElectionTimeoutTicks / SuccessorsPerElectionTimeout);
        if (_transferTarget is not null && (++_transferTicks >= patience || _handoverTicksLeft == 0))
        {
            _transferTarget = null;
            SendHeartbeats();
        }
    }

    /// <summary>
    /// Steps down if the last handover has ended and no voter could even be asked. The followers may then need a snapshot that this node
    /// cannot read, while its heartbeats keep them from electing a node that it does not reach.
    /// </summary>
    public void ResignIfWithoutSuccessor()
    {
        if (Role == ConsensusRole.Leader && !IsHandingOver && _askedSuccessors is null)
        {
            BecomeFollower(Term);
        }
    }
}
