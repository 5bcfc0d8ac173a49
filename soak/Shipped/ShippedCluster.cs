using SimGraph.Hosting.Processes;
using SimGraph.Hosting.Running;
using SimGraph.Hosting.Services;

namespace SimGraph.Soak.Shipped;

/// <summary>The command lines of a cluster of <c>simgraph-server</c>, its read replica, its operator and its clients.</summary>
internal sealed class ShippedCluster
{
    public const string Clients = "clients";
    public const int NodesMin = 3;
    public const int NodesMax = 5;
    public const int FaultSeconds = 15;
    private const string Replica = "replica";
    private const int ServerFailed = 6;

    // Not the first, which publishes to the read replica.
    private const int Removed = 2;

    private readonly string _server;
    private readonly string _clients;
    private readonly string _certificates;

    /// <param name="checkout">Root of a built checkout.</param>
    /// <param name="configuration">Of the build.</param>
    /// <exception cref="UsageException">It has not been built.</exception>
    public ShippedCluster(string checkout, string configuration)
    {
        _server = Find("system/Server", "simgraph-server.dll");
        _clients = Find("tests/HostedPrograms", "SimGraph.HostedPrograms.dll");
        _certificates = Path.Join(Path.GetDirectoryName(_clients), "certificates");
        TestCertificates.Ensure(_certificates, Enumerable.Range(1, NodesMax).Select(static id => $"n{id}").Append(Replica));

        string Find(string project, string file) =>
            Path.Join(checkout, project, "bin", configuration, "net10.0", file) is var path && File.Exists(path) ? path
                : throw new UsageException($"--shipped needs {file}: run `dotnet build -c {configuration} {project}`");
    }

    /// <summary>A plan without faults. The last node joins the others, and then one of those is removed.</summary>
    public HostedPlan Plan(int nodes)
    {
        IEnumerable<int> ids = Enumerable.Range(1, nodes);
        string founders = string.Join(' ', ids.SkipLast(1).Select(static id => $"--member {id}=n{id}:9101"));
        string hosts = string.Join(',', ids.Select(static id => $"n{id}"));
        return new HostedPlan
        {
            Machines =
            [
                .. ids.Select(id => Node(id, id < nodes ? founders : $"--advertise n{id}:9101")),
                Server(Replica, $"read-replica --from n1:9200 --data /data --http {Replica}:443"),
                Command(Clients, _clients, ["graph-clients", _certificates, $"{FaultSeconds}", hosts, $"n{Removed}", Replica]),
            ],
            ChecksLeaks = true,

            // They use NetMQ, whose internal sockets are still open when the server exits.
            MayLeak = ["n1", Replica],

            // Otherwise each process parses all root certificates of the real machine, again and again.
            Variables = [$"SSL_CERT_FILE={Path.Join(_certificates, "ca.pem")}", $"SSL_CERT_DIR={Path.Join(_certificates, "none")}"],
            Services = new ServicePlan
            {
                FailureCode = ServerFailed,
                FaultTime = TimeSpan.FromSeconds(FaultSeconds),
                Jobs =
                [
                    Job($"member add --id {nodes} --address n{nodes}:9101 --promote", mustSucceed: true),
                    Job("backup --folder /backup", mustSucceed: true),

                    // These cannot be repeated: the node may be gone after a timeout, and the log may no longer reach back to the backup.
                    Job($"member remove --id {Removed}", mustSucceed: false),
                    Job("backup --folder /backup --continue", mustSucceed: false),
                    new OperatorJob(Command("operator", _server, ["verify-backup", "--folder", "/backup"]), MustSucceed: true),
                ],
            },
        };
    }

    private static string Command(string machine, string program, string[] arguments) =>
        HostedCommandText.Format(new HostedCommand(machine, program, arguments));

    private string Node(int id, string membership) => Server(
        $"n{id}",
        $"--id {id} --data /data {membership} --http n{id}:443 --heartbeat-ms 200 --election-timeout-ms 1000"
            + (id == 1 ? " --publish 0.0.0.0:9200" : string.Empty));

    private OperatorJob Job(string arguments, bool mustSucceed) => new(Server("operator", $"{arguments} --from n1:9101"), mustSucceed);

    private string Server(string machine, string arguments) => Command(
        machine,
        _server,
        [
            .. arguments.Split(' '), "--tls-certificate", Path.Join(_certificates, "node.pem"),
            "--tls-key", Path.Join(_certificates, "node.key"), "--tls-authority", Path.Join(_certificates, "ca.pem"),
        ]);
}
