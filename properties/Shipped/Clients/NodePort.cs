using Microsoft.Extensions.Logging.Abstractions;
using SimGraph.Replication.Client;
using SimGraph.Runtime.Production;
using SimGraph.Runtime.Production.Tls;
using SimGraph.Storage.Graph;

namespace SimGraph.ShippedClients;

/// <summary>Reaches members with the client library and TLS, instead of HTTP.</summary>
internal sealed class NodePort(string certificates, int port)
{
    public static async Task<ProductionPlatform> OpenPlatformAsync(string certificates)
    {
        var files = new TlsOptions
        {
            CertificatePath = Path.Join(certificates, "node.pem"),
            KeyPath = Path.Join(certificates, "node.key"),
            AuthorityPath = Path.Join(certificates, "ca.pem"),
        };
        TlsNetwork network = await TlsNetwork.OpenAsync(
            new SocketNetwork(), files, TimeProvider.System, NullLoggerFactory.Instance, CancellationToken.None);
        return new ProductionPlatform("probe", network, new FileSystemDisk("/data"), NullLoggerFactory.Instance);
    }

    /// <summary>Returns whether the write is known to be applied.</summary>
    public async Task<bool> TryWriteAsync(string server, GraphCommand command)
    {
        var client = new GraphClient(await OpenPlatformAsync(certificates), new ClientOptions { Addresses = [new(server, port)] });
        try
        {
            return (await client.WriteAsync(command, CancellationToken.None)).IsApplied;
        }
        catch (Exception exception) when (exception is OutcomeUnknownException or TimeoutException)
        {
            return false;
        }
        finally
        {
            await client.StopAsync();
        }
    }
}
