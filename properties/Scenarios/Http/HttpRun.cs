// One run of the HTTP scenario: clients send requests while the fault script runs, and every client must make progress once everything has
// healed. The members stop either in the middle of requests or after a check for memory leaks.

using System.Collections.Immutable;
using SimGraph.Http;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Phases;
using SimGraph.Storage.Audit;
using SimGraph.Storage.Lsm;

namespace SimGraph.Properties.Http;

internal sealed class HttpRun : SupervisedRun
{
    private readonly HttpAuditCheck _audit;
    private readonly List<HttpMember> _members = [];
    private readonly Machine[] _clients;
    private readonly HttpPlan _plan;
    private readonly HttpMonitor? _monitor;
    private readonly List<HttpCounter> _counters = [];
    private readonly List<HttpReplicaClient> _replicaClients = [];

    public HttpRun(World world, IPlatform harness, HttpPlan plan)
        : base(world, harness, plan, plan.Disk)
    {
        _plan = plan;
        LsmOptions tree = plan.ReadsFromDisk ? new() { Folder = "state", BlockCacheBytes = 0 } : new() { Folder = "state" };
        var cluster = new FixedCluster(plan.Members, plan.FlushEntries)
        {
            State = new() { Tree = StallFaults.Tighten(tree, plan.StallLimit) },
        };
        CommittedGraph? graph = plan.Inspects ? new CommittedGraph() : null;
        var audit = new AuditOptions { FileBytesMax = plan.AuditFileBytes };
        _audit = new HttpAuditCheck(world, audit, plan.NeedsTokens);
        string[] clients = [.. Enumerable.Range(1, plan.Clients).Select(static number => $"c{number}")];
        string tokens = HttpTokens.FileOf([.. clients, HttpInspector.Name]);
        HttpOptions http = ServiceOptions(plan);
        DiskLatency flush = DiskLatency.Around(plan.FlushTime);
        Machine AddMachine(string name) => world.AddMachine(name, StrictMachines.Options);
        if (DisksFail)
        {
            // Added first, so that it stops before the members do.
            _monitor = Add(new HttpMonitor(AddMachine("monitor"), plan, _members));
        }

        HttpReplica? replica =
            plan.ReadReplica ? Add(new HttpReplica(AddServer("r1", flush), cluster.ReadReplica("r1"), http, tokens)) : null;
        foreach (string host in cluster.Hosts)
        {
            _members.Add(Add(new HttpMember(AddServer(host, flush), plan, cluster, http, tokens, audit, graph)));
        }

        ImmutableArray<NetworkAddress> services = [.. _members.Select(static member => member.Address)];
        foreach (string client in clients)
        {
            if (replica is null)
            {
                _counters.Add(new HttpCounter(world, client));
                Add(new HttpVisitor(world, AddMachine(client), plan, services, _counters[^1], _counters));
            }
            else
            {
                _replicaClients.Add(Add(new HttpReplicaClient(AddMachine(client), plan, services, replica)));
            }
        }

        if (graph is not null)
        {
            Add(new HttpInspector(AddMachine(HttpInspector.Name), plan, graph, _members, replica));
        }

        _clients = [.. Machines.TakeLast(clients.Length + (graph is null ? 0 : 1))];
        RequireProgress(GoalOf(_clients[..clients.Length], replica is null ? [] : [replica.Machine]));
    }

    protected override async Task RecoverAsync()
    {
        await UntilAsync(
            () => _members.TrueForAll(static member => ElectionRule.HasFullVote(member.Node)), "http.no-progress",
            static () => "a member does not start, or no leader repairs its torn log");
        TimeSpan healed = World.Now;
        await UntilAsync(() => _monitor?.FindUnreadySince(healed) is null, "http.stays-unready", () => _monitor!.FindUnreadySince(healed)!);
        Machine[] spare = _members.Count > 2 ? [.. _members.Select(static member => member.Machine)] : [];
        await DespiteAsync(_plan.Outage?.Faults, _plan.Outage?.Among(spare) ?? [], async () =>
        {
            await ProgressAsync(() => _counters.Select(static counter => counter.Acknowledged), "http.no-progress");
            await ProgressAsync(() => _replicaClients.Select(static client => client.WritesSeen), "http.replica-no-progress");
        });
        if (_plan.EndsIdle)
        {
            foreach (Machine client in _clients)
            {
                await StopAsync(client);
            }

            await RequireNothingRetainedAsync(LongLivedData.Among(Machines), LongLivedData.Timeout);
        }
    }

    protected override async Task CheckAsync()
    {
        foreach (HttpMember member in _members)
        {
            await _audit.ReadAsync(member.Machine);
        }

        _counters.ForEach(_audit.Check);
        if (_members.TrueForAll(static member => member.HasAlwaysStopped))
        {
            _counters.ForEach(_audit.CheckUnanswered);
        }
    }

    /// <summary>The clients have one goal together, because a busy service does not refuse requests fairly.</summary>
    /// <param name="clients">The clients.</param>
    /// <param name="needed">The machines that they need besides a majority: the read replica.</param>
    private ProgressGoal GoalOf(Machine[] clients, Machine[] needed)
    {
        Machine[] servers = [.. needed, .. _members.Select(static member => member.Machine)];
        return new ProgressGoal(
            "http.no-progress", "no client's write succeeds",
            () => _counters.Sum(static counter => counter.Acknowledged) + _replicaClients.Sum(static client => client.WritesSeen),
            () => clients.Any(client => Health.HasGroup(client, servers, group => needed.All(group.Contains) && CanElect(group))));
    }

    private bool CanElect(IEnumerable<Machine> group) =>
        ElectionRule.CanElect([.. _members.Where(member => group.Contains(member.Machine)).Select(static one => one.Node)], _members.Count);

    private static HttpOptions ServiceOptions(HttpPlan plan) => new()
    {
        Cluster = null,
        RequestsMax = plan.RequestsMax,
        RequestLimit = plan.RequestLimit,
        HostNames = plan.SmallLimits ? [HttpMisuse.KnownHost] : ["other.example", $"{HttpMisuse.KnownHost}."],
        WriteLimit = TimeSpan.FromSeconds(plan.ShortTimeouts ? 0.5 : 5),
        ExplainLimit = TimeSpan.FromSeconds(plan.ShortTimeouts ? 0.02 : 2),
        BeatInterval = TimeSpan.FromSeconds(plan.ShortTimeouts ? 0.1 : 15),
        BodyBytesMax = plan.SmallLimits ? HttpPlan.SmallBodyBytes : 8 << 20,
        ImportsMax = plan.SmallLimits ? 1 : 2,
        ImportBytesMax = plan.SmallLimits ? HttpPlan.SmallImportBytes : 2L << 30,
        ImportIdBytesMax = plan.SmallLimits ? HttpPlan.SmallImportBytes : 512L << 20,
        MemoryBytesMax = plan.ScarceMemory ? 64L << 20 : 2L << 30,
        DrainLimit = plan.DrainLimit,
        StopLimit = TimeSpan.FromSeconds(2),
        ClientsMax = plan.ClusterClients,
        ImportBatchSize = plan.ImportsPairs ? 2 : 1,
        ForcedStepSize = plan.StepSize == 0 ? null : plan.StepSize,
        ExportChunkBytes = plan.ExportPieceBytes,
        Workers = new() { Workers = 2 },
        Queries = new() { PageSize = 2, Stream = new() { Capacity = 2 } },
    };
}
