// One run of the HTTP scenario: clients send requests while the fault script runs, and every client must make progress once everything has
// healed. The members stop either in the middle of requests or after a check for memory leaks.

using System.Collections.Immutable;
using SimGraph.Http;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Audit;

namespace SimGraph.Properties.Http;

internal sealed class HttpRun : SupervisedRun
{
    private readonly HttpAuditCheck _audit;
    private readonly List<HttpMember> _members = [];
    private readonly Machine[] _clients;
    private readonly bool _endsIdle;
    private readonly List<HttpCounter> _counters = [];
    private readonly List<HttpReplicaClient> _replicaClients = [];

    public HttpRun(World world, IPlatform harness, HttpPlan plan)
        : base(world, harness, plan, plan.Disk)
    {
        var cluster = new FixedCluster(plan.Members, plan.FlushEntries)
        {
            State = plan.ReadsFromDisk ? new() { Tree = new() { Folder = "state", BlockCacheBytes = 0 } } : new(),
        };
        var audit = new AuditOptions { FileBytesMax = plan.AuditFileBytes };
        _audit = new HttpAuditCheck(world, audit, plan.NeedsTokens);
        string[] clients = [.. Enumerable.Range(1, plan.Clients).Select(static number => $"c{number}")];
        string tokens = HttpTokens.FileOf(clients);
        HttpOptions http = ServiceOptions(plan);
        DiskLatency flush = DiskLatency.Around(plan.FlushTime);
        Machine AddMachine(string name) => world.AddMachine(name, StrictMachines.Options);
        if (DisksFail)
        {
            // Added first, so that it stops before the members do.
            Add(new HttpMonitor(AddMachine("monitor"), plan, _members));
        }

        HttpReplica? replica =
            plan.ReadReplica ? Add(new HttpReplica(AddServer("r1", flush), cluster.ReadReplica("r1"), http, tokens)) : null;
        foreach (string host in cluster.Hosts)
        {
            _members.Add(Add(new HttpMember(AddServer(host, flush), plan, cluster, http, tokens, audit)));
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

        _clients = [.. Machines.TakeLast(clients.Length)];
        _endsIdle = plan.EndsIdle;
    }

    protected override async Task RecoverAsync()
    {
        await ProgressAsync(() => _counters.Select(static counter => counter.Acknowledged), "http.no-progress");
        await ProgressAsync(() => _replicaClients.Select(static client => client.WritesSeen), "http.replica-no-progress");
        if (_endsIdle)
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
        if (!DisksFail && _members.TrueForAll(static member => member.HasAlwaysStopped))
        {
            _counters.ForEach(_audit.CheckUnanswered);
        }
    }

    private static HttpOptions ServiceOptions(HttpPlan plan) => new()
    {
        Cluster = null,
        RequestsMax = plan.RequestsMax,
        RequestLimit = plan.RequestLimit,
        WriteLimit = TimeSpan.FromSeconds(5),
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
