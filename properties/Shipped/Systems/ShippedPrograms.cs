using SimGraph.Hosting;

namespace SimGraph.Shipped;

/// <summary>Command lines of <c>simgraph-server</c> and its clients, and the files that they need.</summary>
internal sealed class ShippedPrograms
{
    public const string Replica = "replica";
    public const int NodePort = 9101;
    public const int PublishPort = 9200;
    public const string Leases = "--lease-drift-bound 0.05";
    public const string Timing = "--heartbeat-ms 200 --election-timeout-ms 1000";

    /// <summary>The exit code of a server or command that gives up in an orderly way.</summary>
    public const int FailureCode = 6;

    private const string RequestLogFile = "request-log.json";

    private readonly string _server;
    private readonly string _clients;

    /// <param name="checkout">The root of a built checkout.</param>
    /// <param name="configuration">The build configuration.</param>
    /// <exception cref="FileNotFoundException">The checkout has not been built.</exception>
    public ShippedPrograms(string checkout, string configuration)
    {
        _server = Find("system/Server", "simgraph-server.dll");
        _clients = Find("properties/Shipped/Clients", "SimGraph.ShippedClients.dll");
        Folder = Path.Join(Path.GetDirectoryName(_clients), "shipped");
        if (!Directory.Exists(Folder))
        {
            CreateFolder();
        }

        string Find(string project, string file) =>
            Path.Join(checkout, project, "bin", configuration, "net11.0", file) is var path && File.Exists(path) ? path
                : throw new FileNotFoundException($"--shipped needs {file}: run `dotnet build -c {configuration} {project}`", path);
    }

    /// <summary>The folder of the certificates and configuration files.</summary>
    public string Folder { get; }

    /// <summary>A configuration file that makes a server log each request.</summary>
    public string RequestLog => Path.Join(Folder, RequestLogFile);

    public IReadOnlyDictionary<string, string> TlsVariables => new Dictionary<string, string>
    {
        ["OPENSSL_CONF"] = Path.Join(Folder, "openssl.cnf"),

        // Otherwise each process repeatedly parses all root certificates of the real machine.
        ["SSL_CERT_FILE"] = Path.Join(Folder, "ca.pem"),
        ["SSL_CERT_DIR"] = Path.Join(Folder, "none"),
    };

    public IReadOnlyDictionary<string, string> Variables => new Dictionary<string, string>(TlsVariables)
    {
        // Optimizing hot methods costs more than it saves, because each process has its own copies.
        ["DOTNET_TC_CallCountingDelayMs"] = "FFFFFF",
        ["DOTNET_TC_CallCountThreshold"] = "FFFF",
    };

    public static string NameOf(int id) => $"n{id}";

    /// <summary>A node with an id above <paramref name="founders"/> waits to be added. The first publishes to the read replica.</summary>
    public HostedProgram Node(int id, int founders, int port = NodePort, string options = "")
    {
        string membership = id > founders ? $"--advertise n{id}:{port}"
            : string.Join(' ', Enumerable.Range(1, founders).Select(member => $"--member {member}=n{member}:{port}"));
        string publishing = id == 1 ? $" --publish 0.0.0.0:{PublishPort} --open-publish-ports" : string.Empty;
        return TlsServer($"--id {id} --data /data {membership} --http n{id}:443 {Timing}{publishing} {options}".TrimEnd());
    }

    public HostedProgram ReadReplica(params string[] sources)
    {
        string from = string.Join(' ', sources.Select(static host => $"--from {host}:{PublishPort}"));
        return TlsServer($"read-replica {from} --data /data --http {Replica}:443");
    }

    public HostedProgram TlsServer(string arguments) => Server(
        arguments, "--tls-certificate", Path.Join(Folder, "node.pem"), "--tls-key", Path.Join(Folder, "node.key"),
        "--tls-authority", Path.Join(Folder, "ca.pem"));

    /// <summary><paramref name="arguments"/> is split at spaces, <paramref name="more"/> is not.</summary>
    public HostedProgram Server(string arguments, params string[] more) => new(_server, [.. arguments.Split(' '), .. more]);

    public HostedProgram Client(params string[] arguments) => new(_clients, arguments);

    // Several commands may start at once. They must all use the same keys, so the folder appears in one step.
    private void CreateFolder()
    {
        string draft = Directory.CreateDirectory($"{Folder}.{Path.GetRandomFileName()}").FullName;
        TestCertificates.Write(draft, Enumerable.Range(1, ShippedCluster.NodesMax).Select(NameOf).Append(Replica));
        File.WriteAllText(
            Path.Join(draft, RequestLogFile), """{ "Logging": { "LogLevel": { "Microsoft.AspNetCore.Hosting": "Information" } } }""");
        try
        {
            Directory.Move(draft, Folder);
        }
        catch (IOException) when (Directory.Exists(Folder))
        {
            Directory.Delete(draft, recursive: true);
        }
    }
}
