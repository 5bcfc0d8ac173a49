using SimGraph.Cluster.Consensus;
using SimGraph.Http;
using SimGraph.Http.Access;
using SimGraph.Http.Changes;
using SimGraph.Properties.Tracing;
using SimGraph.Query;
using SimGraph.Replication.Fanout.Publishing;
using SimGraph.Replication.Node;
using SimGraph.Replication.StateMachine;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Tasks;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Phases;
using SimGraph.Storage.Audit;
using SimGraph.Storage.Log;

namespace SimGraph.Properties.Http;

/// <summary>The program of a member that serves HTTP.</summary>
internal sealed class HttpMember(
    Machine machine, HttpPlan plan, FixedCluster cluster, HttpOptions http, string tokens, AuditOptions audit, CommittedGraph? graph)
    : IMachineProgram
{
    public const int Port = 8080;

    private readonly List<Task<ProcessExit>> _exits = [];
    private readonly List<string> _guestRoles = [];
    private readonly CutLogCheck _cuts = new(machine);
    private bool _hasStoppedWithFailedAudit;

    public Machine Machine => machine;

    /// <summary>The node of the latest process.</summary>
    public ReplicaNode? Node { get; private set; }

    public NetworkAddress Address => new(machine.Name, Port);

    /// <summary>The audit log of the latest process.</summary>
    public AuditLog? Audit { get; private set; }

    /// <summary>Whether each of its processes ended with a graceful stop, at which its disk could take the remaining audit lines.</summary>
    public bool HasAlwaysStopped => !_hasStoppedWithFailedAudit
        && _exits.TrueForAll(static exit => exit is { IsCompleted: true, Result.Kind: ProcessExitKind.Returned });

    /// <summary>The roles that the guest's token has had on this member, in order.</summary>
    public IReadOnlyList<string> GuestRoles => _guestRoles;

    public void Boot()
    {
        Node = null;
        Audit = null;
        _exits.Add(machine.Boot(RunAsync).Exited);
    }

    private async Task RunAsync(IPlatform platform, CancellationToken stop)
    {
        await using var changes = new ChangeFeed(
            platform, new TaskScope(platform.Tasks, "changes"), applied: 0, new ChangeFeedOptions { QueueMax = plan.ChangesMax });
        CommittedPublisher? publisher = plan.ReadReplica ? new CommittedPublisher(platform, cluster.Publisher(machine.Name)) : null;
        var watch = new StateWatch(graph);
        var tap = new ChangeTap(changes, publisher?.Tap(watch) ?? watch);
        ReplicaOptions options = cluster.Member(machine.Name);
        options = plan.ScarceMemory ? options with { ClientBytesMax = 4096 } : options;
        var node = new ReplicaNode(platform, options, ReplicaTrace.Around(machine, _cuts.Watch(options, tap)));
        Node = node;
        var scope = new TaskScope(platform.Tasks, "audit");
        AuditLog log;
        try
        {
            Audit = log = await AuditLog.OpenAsync(platform, scope, audit, stop);
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            return;
        }

        TokenFile? file = plan.NeedsTokens
            ? await new HttpTokenFile(machine, tokens, platform.Random.Get("token-file"), _guestRoles).OpenAsync(platform) : null;
        var parts = new HttpParts(node, changes) { Audit = log, Tokens = file is null ? null : () => file.Current };
        var service = new HttpService(platform, parts, http with { Cluster = cluster.Client() });
        var front = new WireFront(platform, service, Address, http.StopLimit);
        await using var monitoring = new TaskScope(platform.Tasks, "monitoring");
        if (platform.Random.Get("task-leak").Next(8) == 1)
        {
            monitoring.Run("task-leak", token => HttpTaskLeak.RunAsync(machine, platform, token));
        }

        var pressure = new TaskScope(platform.Tasks, "memory-pressure");
        if (plan.ScarceMemory)
        {
            pressure.Run("fill", token => HttpMemoryPressure.RunAsync(platform, service, token));
        }

        await HostedPrograms.RunAsync(
            platform,
            async () =>
            {
                await front.OpenAsync(stop);
                await node.StartAsync(stop);
                await (publisher?.StartAsync(node, stop) ?? Task.CompletedTask);
                await HostedPrograms.UntilEitherAsync(node.Completion, stop);
            },
            async random =>
            {
                if (random.Next(4) == 0)
                {
                    // The other order must be safe too: requests then reach a node that has stopped.
                    await node.StopAsync();
                }

                await HostedPrograms.StopAsync(service.StopAsync, random);
                await front.StopAsync();
                await pressure.StopAsync();
                HttpMemoryPressure.RequireReturned(machine, service);
                await (publisher?.StopAsync() ?? Task.CompletedTask);
                await node.StopAsync();
                StateChecks.RequireReleased(machine, watch.State);
                await log.StopAsync();
                _hasStoppedWithFailedAudit |= log.Failure is not null;
                await (file?.StopAsync() ?? Task.CompletedTask);
            },
            stop);
    }

    private sealed class StateWatch(CommittedGraph? graph) : ReplicaTap(inner: null)
    {
        public ReplicatedStateMachine? State { get; private set; }

        public override void Started(HardState hard, LogPosition last, ReplicatedStateMachine state) => State = state;

        public override void Applied(LogEntry entry, ReplicatedStateMachine state) =>
            graph?.Applied(entry.Index, state.LastChange?.Command, state.LastChange?.Outcome);
    }
}
