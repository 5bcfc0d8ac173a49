using SimGraph.Hosting.Running;
using SimGraph.Runtime;

namespace SimGraph.Soak.Tools.Shipped;

/// <summary>Plans for a cluster of <c>simgraph-server</c>, its read replica, its operator and its clients.</summary>
/// <param name="checkout">The root of a built checkout; otherwise a <see cref="UsageException"/> is thrown.</param>
/// <param name="configuration">The build configuration.</param>
internal sealed class ShippedCluster(string checkout, string configuration)
{
    public const string Clients = "clients";
    public const int NodesMin = 3;
    public const int NodesMax = 5;
    public const int FaultSeconds = 15;
    private const int ServerFailed = 6;

    private readonly ShippedPrograms _programs = new(checkout, configuration);

    /// <summary>A plan without random faults.</summary>
    public HostedPlan Plan(int nodes, IncidentKind incident)
    {
        bool changesMembers = incident == IncidentKind.Membership;
        int founders = changesMembers ? nodes - 1 : nodes;
        IEnumerable<int> ids = Enumerable.Range(1, nodes);
        IEnumerable<int> remaining = ids.Where(id => !changesMembers || id != IncidentScripts.Removed);
        return new HostedPlan
        {
            Machines =
            [
                .. ids.Select(id => _programs.Node(id, founders, hasLeases: incident == IncidentKind.Suspension)),
                _programs.ReadReplica(incident == IncidentKind.BadDns ? [IncidentScripts.UnknownHost, "n1"] : ["n1"]),
                _programs.Client(Clients, "graph-clients", _programs.Folder, Hosts(ids), Hosts(remaining), ShippedPrograms.Replica),
            ],
            ChecksLeaks = true,

            // These programs use NetMQ, whose internal sockets are still open when the server exits.
            MayLeak = ["n1", ShippedPrograms.Replica, IncidentScripts.Single],
            Variables = _programs.Variables,
            Services = new IncidentScripts(_programs, nodes).Of(incident) with
            {
                FailureCode = ServerFailed,
                ForbiddenOutput = [nameof(InvariantViolationException), nameof(NullReferenceException)],
                FaultTime = TimeSpan.FromSeconds(FaultSeconds),
            },
        };
    }

    private static string Hosts(IEnumerable<int> ids) => string.Join(',', ids.Select(ShippedPrograms.NameOf));
}
