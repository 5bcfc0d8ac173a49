using SimGraph.Http;
using SimGraph.Http.Access;
using SimGraph.Http.Changes;
using SimGraph.Properties.Http;
using SimGraph.Query;
using SimGraph.Replication.Access;
using SimGraph.Replication.Node;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Tasks;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Audit;

namespace SimGraph.Properties.Cluster.Workloads.Http;

/// <summary>The HTTP service of one member, over all its processes.</summary>
internal sealed class HttpMember(
    ClusterUnderTest cluster, ClusterNode node, CommittedGraph graph, HttpPlan plan, HttpOptions http, string tokens, AuditOptions audit)
{
    public const int Port = 8080;

    private int _processesWithoutStop;
    private AuditLog? _audit;

    public static IReadOnlyList<string> Scopes { get; } =
        ["http", "front", "audit", "changes", "export", "monitoring", "leaked", "memory-pressure", "shared-connections"];

    public ClusterNode Member => node;

    public Machine Machine => node.Machine;

    /// <summary>The node of the running process.</summary>
    public ReplicaNode? Node => Machine.IsOn ? node.Replica : null;

    public NetworkAddress Address => new(Machine.Name, Port);

    /// <summary>The audit log of the running process.</summary>
    public AuditLog? Audit => Machine.IsOn ? _audit : null;

    /// <summary>Whether each of its processes ended with a graceful stop, at which its disk could take the remaining audit lines.</summary>
    public bool HasAlwaysStopped => _processesWithoutStop == 0;

    public GuestHistory Guest { get; } = new(cluster);

    private CommittedGraph Graph => graph;

    public MemberComponent CreateComponent(IPlatform platform)
    {
        _audit = null;
        _processesWithoutStop++;
        return new Service(this, platform, plan, http, tokens, audit);
    }

#pragma warning disable CA1001 // CloseAsync releases the feed and the scopes.
    private sealed class Service(HttpMember member, IPlatform platform, HttpPlan plan, HttpOptions http, string tokens, AuditOptions audit)
        : MemberComponent
#pragma warning restore CA1001
    {
        private readonly TaskScope _changesOwner = new(platform.Tasks, "changes");
        private readonly TaskScope _auditOwner = new(platform.Tasks, "audit");
        private readonly TaskScope _monitoring = new(platform.Tasks, "monitoring");
        private readonly TaskScope _pressure = new(platform.Tasks, "memory-pressure");
        private ReplicaNode? _node;
        private AuditLog? _log;
        private TokenFile? _tokens;
        private HttpService? _service;
        private WireFront? _front;

        private ChangeFeed Changes =>
            field ??= new ChangeFeed(platform, _changesOwner, applied: 0, new ChangeFeedOptions { QueueMax = plan.ChangesMax });

        public override IReplicaObserver Tap(IReplicaObserver inner) => new ChangeTap(Changes, inner);

        public override async Task OpenAsync(ReplicaNode node, CancellationToken stop)
        {
            _node = node;
            member._audit = _log = await AuditLog.OpenAsync(platform, _auditOwner, audit, stop);
            TokenFile? file = _tokens = !plan.NeedsTokens ? null
                : await new HttpTokenFile(member.Machine, tokens, platform.Random.Get("token-file"), member.Guest)
                    .OpenAsync(platform);
            var parts = new HttpParts(node, Changes) { Audit = _log, Tokens = file is null ? null : () => file.Current };
            _service = new HttpService(NodePortGuard.Protect(platform, parts, file is null ? MemberKey.None : HttpTokens.Key), parts, http);
            _front = new WireFront(member.Machine, platform, _service, member.Address, http) { Committed = member.Graph };
            if (platform.Random.Get("task-leak").Next(8) == 1)
            {
                _monitoring.Run("task-leak", token => HttpTaskLeak.RunAsync(member.Machine, platform, token));
            }

            if (plan.ScarceMemory)
            {
                _pressure.Run("fill", token => HttpMemoryPressure.FillServiceAsync(platform, _service, token));
                _pressure.Run("fill-port", token => HttpMemoryPressure.FillPortAsync(platform, member.Member, node, token));
            }

            await _front.OpenAsync(stop);
        }

        public override async Task StopAsync()
        {
            await (_service?.StopAsync() ?? Task.CompletedTask);
            await (_front?.StopAsync() ?? Task.CompletedTask);
            await _pressure.StopAsync();
            if (_service is not null)
            {
                HttpMemoryPressure.RequireReturned(member.Machine, _service);
            }
        }

        public override async Task CloseAsync()
        {
            await (_log?.StopAsync() ?? Task.CompletedTask);
            await (_tokens?.StopAsync() ?? Task.CompletedTask);
            await _monitoring.StopAsync();
            await Changes.DisposeAsync();
            await _changesOwner.StopAsync();
            await _auditOwner.StopAsync();
            if (_node is { Completion.IsCompletedSuccessfully: true })
            {
                HttpMemoryPressure.RequireReturned(member.Machine, _node);
            }

            member._processesWithoutStop -= _log?.Failure is null && _node is not { Completion.IsFaulted: true } ? 1 : 0;
        }
    }
}
