using System.Diagnostics.Metrics;
using SimGraph.Replication.Fanout.Following;

namespace SimGraph.Http;

/// <summary>The metrics of a read replica and its HTTP service. Thread-safe; disposing the meter ends the measurements.</summary>
public sealed class FollowerMetrics : RequestMetrics
{
    /// <param name="meter">The meter to create the instruments on.</param>
    /// <param name="replica">Sampled whenever a listener collects metrics.</param>
    /// <param name="liveTasks">Returns the number of live tasks in this process.</param>
    public FollowerMetrics(Meter meter, ReadReplica replica, Func<int> liveTasks)
        : base(meter, liveTasks)
    {
        ArgumentNullException.ThrowIfNull(replica);
        meter.CreateObservableGauge(
            "log.applied", () => (long)replica.Status.Applied.Index, "{entry}", "Index of the last applied entry.");
        meter.CreateObservableGauge(
            "log.known", () => (long)replica.Status.Known, "{entry}", "Index of the last known entry.");
        meter.CreateObservableCounter(
            "replica.source_changes", () => replica.Status.SourceChanges, "{change}", "Failovers from an unresponsive member.");
    }
}
