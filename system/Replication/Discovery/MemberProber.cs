// Heartbeats: this node probes every other known member once per interval, over a dedicated, persistent connection. An answer is the only
// evidence of liveness, so every node probes for itself and none reports on behalf of another.
//
// Concurrency model: one task ticks, and starts a probe task for each member that has none; that task ends when the member is removed. An
// unresponsive member costs its own task one connection attempt at a time, and does not affect other members.

using Microsoft.Extensions.Logging;
using SimGraph.Cluster.Consensus;
using SimGraph.Cluster.Discovery;
using SimGraph.Runtime;
using SimGraph.Runtime.Probes;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;

namespace SimGraph.Replication.Discovery;

/// <summary>Sends heartbeats to the known members.</summary>
internal sealed class MemberProber(IPlatform platform, DiscoveryOptions options, SharedMemberTable table, TaskScope scope, ILogger logger)
{
    private const int TicksPerHeartbeat = 4;

    private readonly object _gate = new();

    [LongLived(RetentionReason.OnePerMachine)]
    private readonly SortedSet<NodeId> _probed = [];

    public void Start() => scope.Run("tick", TickAsync);

    private async Task TickAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            table.Tick();
            foreach (MemberRecord member in table.ToProbe())
            {
                StartProbe(member.Node);
            }

            await platform.Clock.DelayAsync(options.Table.HeartbeatInterval / TicksPerHeartbeat, cancellationToken);
        }
    }

    private void StartProbe(NodeId node)
    {
        lock (_gate)
        {
            if (!_probed.Add(node))
            {
                return;
            }
        }

        try
        {
            scope.Run($"probe-{node.Value}", token => ProbeAsync(node, token));
        }
        catch (ScopeStoppedException)
        {
            // The service is stopping, which cancels the caller's next wait.
        }
    }

    private async Task ProbeAsync(NodeId node, CancellationToken cancellationToken)
    {
        DiscoveryConnection? connection = null;
        MemberRecord? dialled = null;
        TimeSpan listDueAt = TimeSpan.MinValue;
        try
        {
            while (table.Find(node) is { } member)
            {
                TimeSpan begunAt = platform.Clock.Elapsed();
                if (connection is not null && member.DiscoveryAddress != dialled!.DiscoveryAddress)
                {
                    await connection.DisposeAsync();
                    connection = null;
                }

                try
                {
                    connection ??= await DiscoveryConnection.DialAsync(
                        platform, member.DiscoveryAddress, options.DialLimit, cancellationToken);
                    dialled = member;
                    bool wantsList = begunAt >= listDueAt;
                    await AskAsync(connection, node, wantsList, cancellationToken);
                    listDueAt = wantsList ? begunAt + options.AnnounceInterval : listDueAt;
                }
                catch (Exception exception) when (DiscoveryFailure.IsExpected(exception))
                {
                    platform.Probes.Reachable("discovery.heartbeat-failed");
                    DiscoveryLog.HeartbeatFailed(logger, node, member.DiscoveryAddress, exception.Message);
                    if (connection is not null)
                    {
                        await connection.DisposeAsync();
                        connection = null;
                    }
                }

                await platform.Clock.DelayAsync(begunAt + options.Table.HeartbeatInterval - platform.Clock.Elapsed(), cancellationToken);
            }
        }
        finally
        {
            if (connection is not null)
            {
                await connection.DisposeAsync();
            }

            lock (_gate)
            {
                _probed.Remove(node);
            }
        }
    }

    private async Task AskAsync(DiscoveryConnection connection, NodeId node, bool wantsList, CancellationToken cancellationToken)
    {
        var request = new DiscoveryRequest(DiscoveryRequest.CurrentVersion, options.ClusterId, node.Value, wantsList, table.Own);
        (DiscoveryAnswer answer, TimeSpan askedAt) = await connection.AskAsync(request, options.ProbeTimeout, cancellationToken);
        table.Take(answer, askedAt);
    }
}
