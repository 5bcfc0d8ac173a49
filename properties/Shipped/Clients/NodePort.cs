using Microsoft.Extensions.Logging.Abstractions;
using SimGraph.Runtime.Production;
using SimGraph.Runtime.Production.Tls;

namespace SimGraph.ShippedClients;

/// <summary>Reaches members with the client library and TLS, instead of HTTP.</summary>
internal static class NodePort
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
}
