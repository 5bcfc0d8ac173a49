using System.Collections.Immutable;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using SimGraph.Cluster.Consensus;
using SimGraph.Http.Monitoring;
using SimGraph.Replication.Node;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Production;
using SimGraph.Runtime.Production.Tls;
using SimGraph.Server;
using SimGraph.Server.Http;
using SimGraph.ZeroMq;

namespace SimGraph.StoppedComponents;

/// <summary>The settings of the two simulated machines.</summary>
/// <param name="plan">The plan of the stop.</param>
/// <param name="secrets">The folder of the certificates, keys and tokens.</param>
internal sealed class Setup(HostedStopPlan plan, string secrets)
{
    public const string Self = "self";
    public const string Peer = "peer";
    public const string Data = "/data";
    public const int Port = 9000;
    public const int HttpPort = 8080;

    public static ProcessOptions Process { get; } = new(
        ServerLogging.Default with { Level = LogLevel.Error },
        new TaskGrowthOptions { Window = TimeSpan.FromSeconds(1) },
        Metrics: null,
        Traces: null,
        UnknownVariables: []);

    public bool HasOptions => plan.HasOptions;

    public TlsOptions Tls => new()
    {
        CertificatePath = Secret("node.pem"),
        KeyPath = Secret("node.key"),
        AuthorityPath = Secret("ca.pem"),
    };

    public HttpFrontOptions Http =>
        new(new NetworkAddress(Self, HttpPort), IsAudited: HasOptions, [], HasOptions ? Secret("tokens") : null);

    public static ProductionPlatform Platform() => new(Self, new SocketNetwork(), new FileSystemDisk(Data), NullLoggerFactory.Instance);

    public static ReplicaOptions Node(string host) => new()
    {
        Self = new NodeId(1),
        Members = ImmutableSortedDictionary<NodeId, NetworkAddress>.Empty.Add(new NodeId(1), new NetworkAddress(host, 7000)),
        HeartbeatInterval = TimeSpan.FromMilliseconds(50),
        ElectionTimeout = TimeSpan.FromMilliseconds(250),
        FoundsUntil = CancellationToken.None,
    };

    public static string Other(string host) => host == Self ? Peer : Self;

    public CurveKeys? KeysOf(string host) =>
        HasOptions ? new CurveKeys(CurveKeyFile.ReadSecret(Secret(host)), CurveKeyFile.ReadPublic(Secret($"{Other(host)}.pub"))) : null;

    private string Secret(string name) => Path.Join(secrets, name);
}
