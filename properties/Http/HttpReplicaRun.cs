using System.Collections.Immutable;
using SimGraph.Cluster.Consensus;
using SimGraph.Http;
using SimGraph.Replication.Client;
using SimGraph.Replication.Fanout.Following;
using SimGraph.Replication.Fanout.Publishing;
using SimGraph.Replication.Node;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Tasks;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Phases;
using SimGraph.Storage.Audit;

namespace SimGraph.Properties.Http;

/// <summary>A run in which clients write to the members and read from a read replica, which may also lose its disk.</summary>
internal sealed class HttpReplicaRun : PhasedRun
{
    private const int NodePort = 7000;
    private const int HttpPort = 8080;
    private const int PublishPort = 9090;
    private readonly HttpPlan _plan;
    private readonly HttpReplica _replica;
    private readonly List<HttpMember> _members;
    private readonly List<HttpReplicaClient> _clients;

    public HttpReplicaRun(World world, IPlatform harness, HttpPlan plan)
        : base(world, harness, new PhaseTimes(plan.SafetyTime, plan.LivenessLimit, plan.StopLimit))
    {
        _plan = plan;
        ImmutableSortedDictionary<NodeId, NetworkAddress> members = Enumerable.Range(1, plan.Members)
            .ToImmutableSortedDictionary(number => new NodeId(number), number => new NetworkAddress($"n{number}", NodePort));
        _members = [.. members.Keys.Select(self => AddMember(self, members))];
        var options = new ReadReplicaOptions
        {
            Name = "r1",
            Sources = [.. _members.Select(
                static member => new FanoutSource(member.Publishing!.PublishAddress, member.Publishing.ControlAddress))],
            FlushEntries = plan.FlushEntries,
        };
        string[] clients = [.. Enumerable.Range(1, plan.Clients).Select(static number => $"c{number}")];
        _replica = new HttpReplica(AddMachine(options.Name), options, ServiceOptions(null), HttpTokens.Of(clients), HttpPort);
        ImmutableArray<NetworkAddress> services = [.. members.Values.Select(static address => address with { Port = HttpPort })];
        _clients = [.. clients.Select(name => new HttpReplicaClient(AddMachine(name), plan, services, _replica))];
        Machines =
            [_replica.Machine, .. _members.Select(static member => member.Machine), .. _clients.Select(static client => client.Machine)];
    }

    /// <summary>The read replica, members, then clients.</summary>
    public override IReadOnlyList<Machine> Machines { get; }

    public override bool MayLoseDisk(Machine machine) => machine == _replica.Machine;

    public override void Boot(Machine machine)
    {
        _members.Find(member => member.Machine == machine)?.Boot();
        _clients.Find(client => client.Machine == machine)?.Boot();
        if (machine == _replica.Machine)
        {
            _replica.Boot();
        }
    }

    protected override void Start(TaskScope faults)
    {
        BootAll();
        new MachineFaults(World, Harness, _plan.Faults, Times.Stop, this, faults).Start();
    }

    protected override Task RecoverAsync() =>
        ProgressAsync(() => _clients.Select(static client => client.WritesSeen), "http.replica-no-progress");

    private Machine AddMachine(string name) => World.AddMachine(name, StrictMachines.Options);

    private HttpMember AddMember(NodeId self, ImmutableSortedDictionary<NodeId, NetworkAddress> members)
    {
        NetworkAddress address = members[self];
        var node = new ReplicaOptions
        {
            Self = self,
            Members = members,
            HeartbeatInterval = TimeSpan.FromMilliseconds(100),
            ElectionTimeout = TimeSpan.FromMilliseconds(500),
            FlushEntries = _plan.FlushEntries,
        };
        var cluster = new ClientOptions { Addresses = [.. members.Values], RequestLimit = TimeSpan.FromSeconds(2) };
        return new HttpMember(
            AddMachine(address.Host), node, ServiceOptions(cluster), tokens: null, _plan.ChangesMax, new AuditOptions(),
            address with { Port = HttpPort })
        {
            Publishing = new PublisherOptions
            {
                PublishAddress = address with { Port = PublishPort },
                ControlAddress = address with { Port = PublishPort + 1 },
                ForwardAddress = address with { Port = PublishPort + 2 },
                Cluster = cluster,
            },
        };
    }

    private HttpOptions ServiceOptions(ClientOptions? cluster) => new()
    {
        Cluster = cluster,
        RequestLimit = TimeSpan.FromSeconds(5),
        DrainLimit = _plan.DrainLimit,
        Workers = new() { Workers = 2 },
    };
}
