using Microsoft.Extensions.Logging;
using SimGraph.Cluster.Consensus;
using SimGraph.Cluster.Discovery;
using SimGraph.Replication;
using SimGraph.Replication.Access;
using SimGraph.Replication.Backup;
using SimGraph.Replication.Client;
using SimGraph.Replication.Fanout.Forwarding;
using SimGraph.Replication.Node;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Production;
using SimGraph.Runtime.Production.Tls;
using SimGraph.Storage.Graph;
using SimGraph.ZeroMq;

namespace SimGraph.ClientExample;

/// <summary>The code of "Clients in .NET" in docs/database/operations.md.</summary>
public static class Clients
{
    private static GraphCommand Ada => new(new CreateNode(LabelSet.Of("person"), PropertyMap.Of(("name", PropertyValue.From("Ada")))));

    public static async Task<GraphNode?> WriteAndReadAsync(ILoggerFactory logging, CancellationToken token)
    {
        var platform = new ProductionPlatform("client", new SocketNetwork(), new FileSystemDisk("."), logging);
        var client = new GraphClient(platform, new ClientOptions { Addresses = [NetworkAddress.Parse("a:9101")] });
        try
        {
            GraphOutcome outcome = await client.WriteAsync(new(new CreateNode(LabelSet.Of("person"), PropertyMap.Empty)), token);
            var answer = (NodeAnswer)await client.ReadAsync(new GetNode(outcome.Results[0].Element), token);
            return answer.Node;
        }
        finally
        {
            await client.StopAsync();
        }
    }

    public static async Task<INetwork> OpenTlsAsync(ILoggerFactory logging, CancellationToken token)
    {
        var files = new TlsOptions { CertificatePath = "client.pem", KeyPath = "client.key", AuthorityPath = "ca.pem" };
        return await TlsNetwork.OpenAsync(new SocketNetwork(), files, TimeProvider.System, logging, token);
    }

    public static ClientOptions WithDiscovery(string accessToken) => new()
    {
        Addresses = [],
        Seeds = new StaticSeedSource([NetworkAddress.Parse("a:9101")]),
        Credential = Credential.FromToken(accessToken),
    };

    /// <summary>Returns the indexes of the writes.</summary>
    public static async Task<ulong[]> WriteConcurrentlyAsync(IPlatform platform, ClientOptions options, CancellationToken token)
    {
        var connections = new SharedConnections(platform, options);
        GraphClient[] clients = [connections.CreateClient(), connections.CreateClient()];
        try
        {
            GraphOutcome[] outcomes = await Task.WhenAll(clients.Select(client => client.WriteAsync(Ada, token)));
            return [.. outcomes.Where(static outcome => outcome.IsApplied).Select(static outcome => outcome.Index)];
        }
        finally
        {
            await Task.WhenAll(clients.Select(static client => client.StopAsync()));
            await connections.StopAsync();
        }
    }

    public static Task BackUpAsync(IPlatform platform, string accessToken, CancellationToken token)
    {
        var options = new BackupOptions { Addresses = [NetworkAddress.Parse("a:9101")], AllowsStale = true };
        return new BackupTaker(Credential.FromToken(accessToken).PresentedOn(platform), options).TakeAsync(token);
    }

    public static async Task RemoveSilentMemberAsync(IPlatform platform, ClientOptions options, CancellationToken token)
    {
        var administrator = new ClusterAdministrator(platform, options);
        try
        {
            await administrator.RemoveAsync(new NodeId(3), force: true, token);
        }
        finally
        {
            await administrator.StopAsync();
        }
    }

    public static async Task ForwardAsync(ForwardingOptions options, ILoggerFactory logging, CancellationToken token)
    {
        var keys = new CurveKeys(CurveKeyFile.ReadSecret("client.curve"), CurveKeyFile.ReadPublic("members.curve"));
        await using var sockets = new NetMqSockets { Keys = keys };
        var platform = new ProductionPlatform("client", new SocketNetwork(), new FileSystemDisk("."), logging, sockets);
        var client = new ForwardingClient(platform, options);
        try
        {
            await client.WriteAsync(Ada, token);
        }
        finally
        {
            await client.StopAsync();
        }
    }

    public static ReplicaNode HostNode(IPlatform platform, ReplicaOptions options) =>
        new(platform, options with { DefaultAcknowledgement = WriteAcknowledgement.All });

    public static IEnumerable<(NodeId, ulong, TimeSpan)> LagsOf(ReplicaNode leader) =>
        leader.Status.Followers.Select(static lag => (lag.Follower, lag.Entries, lag.Time));
}
