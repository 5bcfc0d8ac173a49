using SimGraph.Hosting;
using SimGraph.Runtime;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Faults;
using static SimGraph.Shipped.ShippedPrograms;
using static SimGraph.Simulation.Faults.MachineFaultKind;

namespace SimGraph.Shipped;

/// <summary>Describes a cluster of <c>simgraph-server</c>, its read replica, its operator and its clients.</summary>
/// <param name="checkout">The root of a built checkout; otherwise a <see cref="FileNotFoundException"/> is thrown.</param>
/// <param name="configuration">The build configuration.</param>
public sealed class ShippedCluster(string checkout, string configuration)
{
    /// <summary>The size of the smallest cluster.</summary>
    public const int NodesMin = 3;

    /// <summary>The size of the largest cluster.</summary>
    public const int NodesMax = 5;

    private const string Clients = "clients";
    private const int DiscoveryPort = 9301;

    // The seeds in properties/planted/reverted/index.txt depend on this list.
    private static readonly MachineFaultKind[] Kinds =
    [
        Crash, PowerLoss, Stop, Pause, StartTwice, CutOff, Partition, ResetConnections, Clog, Slow, DnsFailure, DnsStall, DeadAddress,
        DiskFull, DiskStall, ReadError, WriteError, FailedFlush, StatError, StorageOutage, ClockJump, ClockDrift,
    ];

    // The clients check the recovery when they are stopped, and have shorter timeouts of their own.
    private static readonly TimeSpan RecoveryTimeout = TimeSpan.FromMinutes(30);

    private readonly ShippedPrograms _programs = new(checkout, configuration);

    /// <summary>Returns one system for each number of nodes and each incident.</summary>
    public IReadOnlyList<HostedSystem> DescribeAll() =>
        [.. Enumerable.Range(NodesMin, NodesMax - NodesMin + 1).SelectMany(static _ => Enum.GetValues<IncidentKind>(), Describe)];

    /// <summary>Returns the system with this number of nodes and this incident.</summary>
    public HostedSystem Describe(int nodes, IncidentKind incident)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(nodes, NodesMin);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(nodes, NodesMax);
        var scripts = new IncidentScripts(_programs, nodes);
        return new HostedSystem([.. ClusterOf(nodes, incident), .. scripts.Services], Clients)
        {
            Name = $"{nodes} nodes, {incident}",
            Scripts = scripts.Of(incident),
            RandomFaults = Kinds,
            FaultTime = TimeSpan.FromSeconds(15),
            OutageMax = TimeSpan.FromSeconds(6),
            PowerLoss = PowerLossPolicy.Chosen,
            HistoryModel = "register",

            // No folder returns to an older copy here, so a node that repairs a loss has acknowledged what was not durable.
            ForbiddenOutput = [nameof(InvariantViolationException), nameof(NullReferenceException), "has lost acknowledged entries"],
            Environment = _programs.Variables,
        };
    }

    /// <summary>
    /// Returns the system for the race detector. It uses as much of the server as possible in one run: discovery, the audit log, every kind
    /// of request, compaction, snapshots, a backup, a read replica, a stop under load and an election.
    /// </summary>
    public HostedSystem DescribeRaces()
    {
        var scripts = new IncidentScripts(_programs, NodesMin);
        IEnumerable<int> ids = Enumerable.Range(1, NodesMin);
        return Describe(NodesMin, IncidentKind.Membership) with
        {
            Name = "races",
            Services =
            [
                .. ids.Select(id => Supervised(NameOf(id), _programs.Node(id, founders: 1, options: Options(id)), usesNetMq: id == 1)),
                Supervised(Replica, _programs.ReadReplica(NameOf(1)), usesNetMq: true),
                Workload("graph-routes", ids, ids),
                .. scripts.Services,
            ],
            Scripts = scripts.Growth(),
            FaultTime = TimeSpan.FromSeconds(5),
            ForbidsRaces = true,

            // The detector's code is hot, and must be optimized.
            Environment = _programs.TlsVariables,
        };

        // The certificates name no IP addresses, so the seed from DNS is refused, and only the other one answers.
        static string Options(int id) => $"--audit --flush-entries 16 {Leases} --discovery-listen {NameOf(id)}:{DiscoveryPort} "
            + $"--seed {NameOf(1)}:{DiscoveryPort} --discover-dns {NameOf(1)}:{DiscoveryPort}";
    }

    private static string Hosts(IEnumerable<int> ids) => string.Join(',', ids.Select(NameOf));

    // Programs that publish or subscribe use NetMQ, whose internal sockets are still open when the server exits.
    private static HostedService Supervised(string name, HostedProgram program, bool usesNetMq) => new(name, program)
    {
        IsUnreliable = true,
        Restart = RestartPolicy.Always,
        ToleratedExitCodes = [FailureCode],
        MayLeak = usesNetMq,
    };

    private HostedService[] ClusterOf(int nodes, IncidentKind incident)
    {
        bool changesMembers = incident == IncidentKind.Membership;
        int founders = changesMembers ? nodes - 1 : nodes;
        IEnumerable<int> ids = Enumerable.Range(1, nodes);
        IEnumerable<int> remaining = ids.Where(id => !changesMembers || id != IncidentScripts.Removed);
        string[] sources = incident == IncidentKind.BadDns ? [IncidentScripts.UnknownHost, NameOf(1)] : [NameOf(1)];
        return
        [
            .. ids.Select(id => Supervised(
                NameOf(id), _programs.Node(id, founders, options: incident == IncidentKind.Suspension ? Leases : ""), usesNetMq: id == 1)),
            Supervised(Replica, _programs.ReadReplica(sources), usesNetMq: true),
            Workload("graph-clients", ids, remaining),
        ];
    }

    private HostedService Workload(string program, IEnumerable<int> servers, IEnumerable<int> remaining) =>
        new(Clients, _programs.Client(program, _programs.Folder, Hosts(servers), Hosts(remaining), Replica))
        {
            StopTimeout = RecoveryTimeout,
        };
}
