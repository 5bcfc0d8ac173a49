// Shares the member table between the service's tasks: one lock, and a bounded queue of events for the task that calls the observer.

using SimGraph.Cluster.Consensus;
using SimGraph.Cluster.Discovery;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Time;

namespace SimGraph.Replication.Discovery;

/// <summary>A thread-safe wrapper of the member table.</summary>
internal sealed class SharedMemberTable(MemberTable table, TimeProvider clock, int eventsMax, IdentityClaim? claim = null)
{
    private readonly object _gate = new();
    private readonly Queue<MemberEvent> _events = new();
    private readonly AsyncSignal _changed = new();
    private bool _overflowed;

    public MemberRecord Own
    {
        get
        {
            lock (_gate)
            {
                return table.Own;
            }
        }
    }

    public MemberSnapshot Snapshot()
    {
        lock (_gate)
        {
            return table.Snapshot(clock.Elapsed());
        }
    }

    public void UpdateSelf(MemberRole role, ulong term, int priority)
    {
        lock (_gate)
        {
            table.UpdateSelf(role, term, priority);
            Collect();
        }

        _changed.Set();
    }

    public bool Forget(NodeId node)
    {
        bool known;
        lock (_gate)
        {
            known = table.Forget(node);
            Collect();
        }

        _changed.Set();
        return known;
    }

    public void Tick()
    {
        lock (_gate)
        {
            table.Tick(clock.Elapsed());
            Collect();
        }

        _changed.Set();
    }

    /// <summary>Handles a request and builds its answer.</summary>
    public DiscoveryAnswer Answer(in DiscoveryRequest request)
    {
        DiscoveryAnswer answer;
        lock (_gate)
        {
            TimeSpan now = clock.Elapsed();
            Admission admission = request.Announced is { } announced ? table.ReceiveAnnouncement(announced, now) : default;
            IReadOnlyList<MemberRecord> others = request.WantsList ? table.ToGossip(request.Announced?.Node, now) : [];
            if (admission.Verdict is AdmissionVerdict.Fenced or AdmissionVerdict.Conflict
                && table.Snapshot(now).Find(request.Announced!.Node) is { IsHealthy: true } holder)
            {
                others = [.. others, holder.Record];
            }
            else if (request.Announced is { } asker && table.Find(asker.Node) is { } kept && kept.IsSameProcess(asker) && kept != asker)
            {
                // Only the asker can tell whether this record is its own, or that of a process before the loss of its disk.
                others = [.. others, kept];
            }

            answer = new DiscoveryAnswer(
                DiscoveryRequest.CurrentVersion, (DiscoveryVerdict)admission.Verdict, admission.KnownEpoch,
                admission.Reason ?? string.Empty, table.Own, others);
            Collect();
        }

        _changed.Set();
        return answer;
    }

    /// <summary>Handles the answer to a request that was sent at <paramref name="askedAt"/>.</summary>
    public void Take(in DiscoveryAnswer answer, TimeSpan askedAt)
    {
        lock (_gate)
        {
            TimeSpan now = clock.Elapsed();
            claim?.Observe(answer, table.Own, askedAt, now);
            table.ReceiveRefusal(new Admission((AdmissionVerdict)answer.Verdict, answer.KnownEpoch, answer.Reason));

            // Gossip from a refused member is ignored.
            if (table.ReceiveAnswer(answer.Own!, askedAt, now).IsWelcome)
            {
                foreach (MemberRecord other in answer.Others)
                {
                    table.ReceiveGossip(other, now);
                }
            }

            Collect();
        }

        _changed.Set();
    }

    /// <inheritdoc cref="IdentityClaim.TakeDue"/>
    public ulong? TakeDueClaim()
    {
        lock (_gate)
        {
            return claim?.TakeDue();
        }
    }

    public void RaiseEpoch(ulong epoch)
    {
        lock (_gate)
        {
            table.RaiseEpoch(epoch);
            Collect();
        }

        _changed.Set();
    }

    /// <summary>Why other members refuse this node; null while they do not.</summary>
    public string? FencedBecause
    {
        get
        {
            lock (_gate)
            {
                return table.FencedBecause;
            }
        }
    }

    /// <summary>All other members, as heartbeat targets.</summary>
    public IReadOnlyList<MemberRecord> ToProbe()
    {
        lock (_gate)
        {
            return table.ToProbe();
        }
    }

    /// <summary>The record of another member; null if it is unknown.</summary>
    public MemberRecord? Find(NodeId node)
    {
        lock (_gate)
        {
            return table.Find(node);
        }
    }

    /// <summary>Waits until there may be an event.</summary>
    public Task WaitAsync(CancellationToken cancellationToken) => _changed.WaitAsync(cancellationToken);

    /// <summary>The oldest queued event; null if there is none.</summary>
    public MemberEvent? TakeEvent()
    {
        lock (_gate)
        {
            if (_events.TryDequeue(out MemberEvent? change))
            {
                return change;
            }

            bool overflowed = _overflowed;
            _overflowed = false;
            return overflowed ? new MemberEvent(MemberEventKind.Overflow, table.Own) : null;
        }
    }

    private void Collect()
    {
        foreach (MemberEvent change in table.TakeEvents())
        {
            // After a dropped event, later ones would be misleading. The observer gets Overflow instead and rereads all members.
            _overflowed |= _events.Count >= eventsMax;
            if (!_overflowed)
            {
                _events.Enqueue(change);
            }
        }
    }
}
