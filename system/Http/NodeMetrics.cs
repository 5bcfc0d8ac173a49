using System.Diagnostics.Metrics;
using SimGraph.Cluster.Consensus;
using SimGraph.Http.Monitoring;
using SimGraph.Replication.Node;

namespace SimGraph.Http;

/// <summary>The metrics of a node and its HTTP service. Thread-safe; disposing the meter ends the measurements.</summary>
public sealed class NodeMetrics : RequestMetrics
{
    private volatile NodeReadiness _readiness;

    /// <param name="meter">The meter to create the instruments on.</param>
    /// <param name="node">Sampled whenever a listener collects metrics.</param>
    /// <param name="liveTasks">Returns the number of live tasks in this process.</param>
    public NodeMetrics(Meter meter, ReplicaNode node, Func<int> liveTasks)
        : base(meter, liveTasks)
    {
        ArgumentNullException.ThrowIfNull(node);
        _readiness = new NodeReadiness(node, audit: null, gate: null);
        meter.CreateObservableGauge("node.unready", Causes, "{node}", "1 while this node cannot serve, for each cause.");
        Observe(
            meter, node, "node.leader", "{node}", "1 while this node leads.",
            static status => status.Role == ConsensusRole.Leader ? 1 : 0);
        Observe(meter, node, "node.term", "{term}", "The current Raft term.", static status => (long)status.Term);
        Observe(
            meter, node, "log.committed", "{entry}", "Index of the last entry known to be committed.",
            static status => (long)status.CommitIndex);
        Observe(meter, node, "log.applied", "{entry}", "Index of the last applied entry.", static status => (long)status.AppliedIndex);
        Observe(meter, node, "log.durable", "{entry}", "Last entry durable in the state.", static status => (long)status.Durable.Index);
        Observe(meter, node, "log.memory", "By", "Memory used by log entries.", static status => status.LogBytes);
        Observe(
            meter, node, "requests.waiting", "{request}", "Commands and queries that wait for their outcome.",
            static status => status.WaitingRequests);
        Observe(meter, node, "peers.queued", "By", "Bytes that wait to be sent to peers.", static status => status.QueuedBytes);
        meter.CreateObservableGauge("graph.nodes", () => node.Graph?.NodeCount ?? 0, "{node}", "Nodes of the graph.");
        meter.CreateObservableGauge("graph.edges", () => node.Graph?.EdgeCount ?? 0, "{edge}", "Edges of the graph.");
        meter.CreateObservableGauge(
            "follower.lag.entries", () => Lags(node, static lag => (double)lag.Entries), "{entry}",
            "How many entries each follower lags, while this node leads.");
        meter.CreateObservableGauge(
            "follower.lag.time", () => Lags(node, static lag => lag.Time.TotalSeconds), "s",
            "How long each follower lags the log, while this node leads.");
    }

    /// <summary>Adds the causes that only the node's HTTP service knows.</summary>
    internal void Follow(NodeReadiness readiness) => _readiness = readiness;

    private IEnumerable<Measurement<int>> Causes() =>
        [.. _readiness.Check().Select(
            static one => new Measurement<int>(one.Reason is null ? 0 : 1, new KeyValuePair<string, object?>("cause", one.Cause)))];

    private static void Observe(
        Meter meter, ReplicaNode node, string name, string unit, string description, Func<ReplicaStatus, long> read) =>
        meter.CreateObservableGauge(name, () => read(node.Status), unit, description);

    private static IEnumerable<Measurement<double>> Lags(ReplicaNode node, Func<FollowerLag, double> read) =>
        [.. node.Status.Followers.Select(
            lag => new Measurement<double>(read(lag), new KeyValuePair<string, object?>("follower", lag.Follower.Value)))];
}
