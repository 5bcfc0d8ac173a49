using SimGraph.Replication.Client;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Production;
using SimGraph.Storage.Graph;

namespace SimGraph.ShippedClients;

/// <summary>Reads from members that cannot reach each other. Only a leader that trusts its lease answers.</summary>
internal static class LeaseReads
{
    // A small part of a lease, so that the lease outlasts the check.
    private static readonly TimeSpan ReadTimeout = TimeSpan.FromMilliseconds(50);

    public static async Task<int> ExpectAsync(bool hasLease, string certificates, string[] servers, int port)
    {
        ProductionPlatform platform = await NodePort.OpenPlatformAsync(certificates);
        bool[] answers = await Task.WhenAll(servers.Select(server => TryReadAsync(platform, new NetworkAddress(server, port))));
        return answers.Contains(true) == hasLease ? 0
            : throw new InvalidOperationException(hasLease ? "no member has a lease" : "a member answers a read after its lease expired");
    }

    private static async Task<bool> TryReadAsync(ProductionPlatform platform, NetworkAddress server)
    {
        var client = new GraphClient(platform, new ClientOptions { Addresses = [server], OperationLimit = ReadTimeout });
        try
        {
            await client.ReadAsync(new GetNode(new ElementId(1)), ReadMode.Lease, CancellationToken.None);
            return true;
        }
        catch (TimeoutException)
        {
            return false;
        }
        finally
        {
            await client.StopAsync();
        }
    }
}
