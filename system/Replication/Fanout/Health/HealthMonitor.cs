// Assesses read replicas by the content and timing of their reports, using only the publisher's monotonic clock. Indexes are subtracted
// only where the result cannot be negative: a replica that follows another member may be ahead of this one, and must not appear to lag by
// 2^64 entries. A replica is known from its first report, which counts as current, so earlier time cannot make it late.
//
// A pure core: no task, no socket. Concurrency model: one lock, with no callbacks under it.

using SimGraph.Runtime.Probes;

namespace SimGraph.Replication.Fanout.Health;

/// <summary>Tracks the health of every read replica of a publisher. Thread-safe.</summary>
public sealed class HealthMonitor
{
    // One sample per beat; together they reach further back than any lag that matters.
    private const int SamplesMax = 64;

    private readonly object _gate = new();
    private readonly HealthOptions _options;

    [LongLived(RetentionReason.OnePerMachine)]
    private readonly SortedDictionary<string, Replica> _replicas = new(StringComparer.Ordinal);

    [LongLived(RetentionReason.Data)]
    private readonly List<(ulong Index, TimeSpan At)> _samples = [];

    private ulong _last;

    /// <param name="options">Validated here.</param>
    public HealthMonitor(HealthOptions options)
    {
        ArgumentNullException.ThrowIfNull(options);
        options.Validate();
        _options = options;
    }

    /// <summary>Records the publisher's last applied index at this time.</summary>
    public void Published(ulong lastIndex, TimeSpan now)
    {
        lock (_gate)
        {
            if (lastIndex <= _last)
            {
                return;
            }

            _last = lastIndex;
            if (_samples.Count == SamplesMax)
            {
                _samples.RemoveAt(0);
            }

            _samples.Add((lastIndex, now));
        }
    }

    /// <summary>Records a replica's report.</summary>
    /// <returns>The replica's health before the report, and its standing after it.</returns>
    public (ReplicaHealth Before, ReplicaStanding After) RecordReport(string name, ulong appliedIndex, TimeSpan now)
    {
        ArgumentException.ThrowIfNullOrEmpty(name);
        lock (_gate)
        {
            if (!_replicas.TryGetValue(name, out Replica? replica))
            {
                MakeRoom();
                replica = new Replica { ReportedAt = now };
                _replicas.Add(name, replica);
            }

            ReplicaHealth before = replica.IsNew ? ReplicaHealth.None : StandingOf(name, replica, now).Health;
            replica.IsNew = false;
            replica.ReportedAt = now;
            replica.Applied = appliedIndex;
            return (before, StandingOf(name, replica, now));
        }
    }

    /// <summary>The current standing of every replica, sorted by name.</summary>
    public IReadOnlyList<ReplicaStanding> Assess(TimeSpan now)
    {
        lock (_gate)
        {
            var standings = new List<ReplicaStanding>(_replicas.Count);
            foreach (KeyValuePair<string, Replica> replica in _replicas)
            {
                standings.Add(StandingOf(replica.Key, replica.Value, now));
            }

            return standings;
        }
    }

    private ReplicaStanding StandingOf(string name, Replica replica, TimeSpan now)
    {
        ulong missing = _last > replica.Applied ? _last - replica.Applied : 0;
        TimeSpan lag = missing > 0 ? now - FirstMissedAt(replica.Applied, now) : TimeSpan.Zero;
        TimeSpan silence = now - replica.ReportedAt;
        ReplicaHealth health = silence >= _options.SilenceLimit ? ReplicaHealth.Unhealthy
            : silence > _options.ReportLimit || missing > _options.IndexesBehindMax || lag > _options.LagMax ? ReplicaHealth.Degraded
            : ReplicaHealth.Healthy;
        return new ReplicaStanding(name, health, replica.Applied, missing, lag, silence);
    }

    private TimeSpan FirstMissedAt(ulong applied, TimeSpan now)
    {
        foreach ((ulong index, TimeSpan at) in _samples)
        {
            if (index > applied)
            {
                return at;
            }
        }

        return now;
    }

    private void MakeRoom()
    {
        if (_replicas.Count < _options.ReplicasMax)
        {
            return;
        }

        string? oldest = null;
        foreach (KeyValuePair<string, Replica> replica in _replicas)
        {
            if (oldest is null || replica.Value.ReportedAt < _replicas[oldest].ReportedAt)
            {
                oldest = replica.Key;
            }
        }

        _replicas.Remove(oldest!);
    }

    private sealed class Replica
    {
        public bool IsNew { get; set; } = true;

        public TimeSpan ReportedAt { get; set; }

        public ulong Applied { get; set; }
    }
}
