using System.Diagnostics.Metrics;
using SimGraph.Replication.Fanout.Following;

namespace SimGraph.Http;

/// <summary>What is measured of a read replica and its HTTP service. Thread-safe; the owner of the meter ends it.</summary>
public sealed class FollowerMetrics : RequestMetrics
{
    /// <param name="meter">Gets the instruments.</param>
    /// <param name="replica">Is looked at whenever somebody listens.</param>
    /// <param name="liveTasks">How many tasks are alive in this process.</param>
    public FollowerMetrics(Meter meter, ReadReplica replica, Func<int> liveTasks)
        : base(meter, liveTasks)
    {
        ArgumentNullException.ThrowIfNull(replica);
        meter.CreateObservableGauge(
            "log.applied", () => (long)replica.Status.Applied.Index, "{entry}", "Last entry that it has applied.");
        meter.CreateObservableGauge(
            "log.known", () => (long)replica.Status.Known, "{entry}", "Last entry that it has heard of.");
        meter.CreateObservableCounter(
            "replica.source_changes", () => replica.Status.SourceChanges, "{change}", "Turns from a silent member to the next.");
    }
}
