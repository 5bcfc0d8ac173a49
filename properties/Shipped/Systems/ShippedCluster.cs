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
            ForbiddenOutput = [nameof(InvariantViolationException), nameof(NullReferenceException)],
            Environment = _programs.Variables,
        };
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
                NameOf(id), _programs.Node(id, founders, hasLeases: incident == IncidentKind.Suspension), usesNetMq: id == 1)),
            Supervised(Replica, _programs.ReadReplica(sources), usesNetMq: true),
            new(Clients, _programs.Client("graph-clients", _programs.Folder, Hosts(ids), Hosts(remaining), Replica))
            {
                StopTimeout = RecoveryTimeout,
            },
        ];
    }
}
