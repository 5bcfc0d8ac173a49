using SimGraph.Replication.Fanout.Health;
using SimGraph.Replication.StateMachine;
using SimGraph.Runtime.Network;

namespace SimGraph.Replication.Fanout.Following;

/// <summary>A read replica's status, written only by its loop and readable from any thread.</summary>
internal sealed class PublishedFollowStatus
{
    private volatile ReadReplicaStatus _status = new();

    public FanoutCounters Counters { get; } = new();

    public ReadReplicaStatus Read() => _status with { Malformed = Counters.MalformedCount };

    public void Show(ReplicatedStateMachine copy, ulong known)
    {
        if (_status.Applied != copy.Applied || _status.Known != known)
        {
            _status = _status with { Applied = copy.Applied, Cluster = copy.Membership?.Cluster ?? default, Known = known };
        }
    }

    public void ShowHealth(ReplicaHealth health)
    {
        if (_status.Health != health && _status.Conflict is null)
        {
            _status = _status with { Health = health };
        }
    }

    public void ShowLeader(bool isLacking) =>
        _status = _status.SourceLacksLeader == isLacking ? _status : _status with { SourceLacksLeader = isLacking };

    public void ShowSource(NetworkAddress source, int links, bool keepsHealth)
    {
        ReplicaHealth health = keepsHealth ? _status.Health : ReplicaHealth.None;
        _status = _status with { Source = source, SourceChanges = links - 1, Health = health };
    }

    public void ShowObstacle(string obstacle) => _status = _status with { Obstacle = obstacle, Health = ReplicaHealth.None };

    public void ShowConflict(string conflict) => _status = _status with { Conflict = conflict, Health = ReplicaHealth.None };

    /// <param name="isConfirmed">Whether the member has had the state of the copy. Nothing less ends a conflict.</param>
    public void ShowFollowed(bool isConfirmed)
    {
        if (_status is not { Obstacle: null, Conflict: null })
        {
            _status = _status with { Obstacle = null, Conflict = isConfirmed ? null : _status.Conflict };
        }
    }

    public void Gap() => _status = _status with { Gaps = _status.Gaps + 1 };

    public void Repeated() => _status = _status with { Repeated = _status.Repeated + 1 };
}
