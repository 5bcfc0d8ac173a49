// One run of the HTTP scenario: clients send requests while the script plays, and every client must get through when everything has
// healed. The members stop in the middle of requests.

using System.Collections.Immutable;
using SimGraph.Cluster.Consensus;
using SimGraph.Http;
using SimGraph.Http.Access;
using SimGraph.Replication.Client;
using SimGraph.Replication.Node;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Tasks;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Phases;
using SimGraph.Storage.Audit;

namespace SimGraph.Properties.Http;

internal sealed class HttpRun : PhasedRun
{
    private const int NodePort = 7000;
    private const int HttpPort = 8080;
    private readonly HttpPlan _plan;
    private readonly HttpAuditCheck _audit;
    private readonly List<HttpMember> _members;
    private readonly List<HttpVisitor> _visitors = [];
    private readonly List<HttpCounter> _counters = [];

    public HttpRun(World world, IPlatform harness, HttpPlan plan)
        : base(world, harness, new PhaseTimes(plan.SafetyTime, plan.LivenessLimit, plan.StopLimit))
    {
        _plan = plan;
        var audit = new AuditOptions { FileBytesMax = plan.AuditFileBytes };
        _audit = new HttpAuditCheck(world, audit, plan.NeedsTokens);
        string[] clients = [.. Enumerable.Range(1, plan.Clients).Select(static number => $"c{number}")];
        AccessTokens? tokens = plan.NeedsTokens ? HttpTokens.Of(clients) : null;
        ImmutableSortedDictionary<NodeId, NetworkAddress> members = Enumerable.Range(1, plan.Members)
            .ToImmutableSortedDictionary(number => new NodeId(number), number => new NetworkAddress($"n{number}", NodePort));
        ImmutableArray<NetworkAddress> services = [.. members.Values.Select(static address => address with { Port = HttpPort })];
        MachineOptions machine = StrictMachines.Options with
        {
            Disk = DiskFaultOptions.None with { Flush = DiskLatency.Around(plan.FlushTime) },
        };
        _members =
        [
            .. members.Select(member => new HttpMember(
                world.AddMachine(member.Value.Host, machine), NodeOptions(member.Key, members), ServiceOptions([.. members.Values]),
                tokens, plan.ChangesMax, audit, member.Value with { Port = HttpPort })),
        ];
        foreach (string client in clients)
        {
            _counters.Add(new HttpCounter(world, client));
            _visitors.Add(
                new HttpVisitor(world, world.AddMachine(client, StrictMachines.Options), plan, services, _counters[^1], _counters));
        }

        Machines = [.. _members.Select(static member => member.Machine), .. _visitors.Select(static visitor => visitor.Machine)];
    }

    /// <summary>Members, then clients.</summary>
    public override IReadOnlyList<Machine> Machines { get; }

    public override void Boot(Machine machine)
    {
        _members.Find(member => member.Machine == machine)?.Boot();
        _visitors.Find(visitor => visitor.Machine == machine)?.Boot();
    }

    protected override void Start(TaskScope faults)
    {
        BootAll();
        new MachineFaults(World, Harness, _plan.Faults, Times.Stop, this, faults).Start();
    }

    protected override Task RecoverAsync() =>
        ProgressAsync(() => _counters.Select(static counter => counter.Acknowledged), "http.no-progress");

    protected override async Task CheckAsync()
    {
        foreach (HttpMember member in _members)
        {
            await _audit.ReadAsync(member.Machine);
        }

        _counters.ForEach(_audit.Check);
    }

    private ReplicaOptions NodeOptions(NodeId self, ImmutableSortedDictionary<NodeId, NetworkAddress> members) => new()
    {
        Self = self,
        Members = members,
        HeartbeatInterval = TimeSpan.FromMilliseconds(100),
        ElectionTimeout = TimeSpan.FromMilliseconds(500),
        FlushEntries = _plan.FlushEntries,
    };

    private HttpOptions ServiceOptions(ImmutableArray<NetworkAddress> members) => new()
    {
        Cluster =
            new ClientOptions { Addresses = members, RequestLimit = TimeSpan.FromSeconds(2), OperationLimit = TimeSpan.FromSeconds(5) },
        RequestsMax = _plan.RequestsMax,
        RequestLimit = _plan.RequestLimit,
        WriteLimit = TimeSpan.FromSeconds(5),
        DrainLimit = _plan.DrainLimit,
        StopLimit = TimeSpan.FromSeconds(2),
        ClientsMax = _plan.ClusterClients,
        ImportBatchSize = _plan.ImportsPairs ? 2 : 1,
        Workers = new() { Workers = 2 },
        Queries = new() { PageSize = 2, Stream = new() { Capacity = 2 } },
    };
}
