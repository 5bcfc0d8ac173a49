using System.Security.Cryptography.X509Certificates;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Production;
using SimGraph.Runtime.Production.Tls;

namespace SimGraph.StoppedComponents;

/// <summary>What the peers of several components do. The end of the run ends them.</summary>
internal static class Peers
{
    private const int SilentConnections = 4;
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    public static async Task StaySilentAsync()
    {
        var network = new SocketNetwork();
        await using IListener listener = await network.ListenAsync(new NetworkAddress(Setup.Peer, Setup.Port), CancellationToken.None);
        await Task.WhenAll(HoldConnectionsAsync(network, Setup.Port), HoldConnectionsAsync(network, Setup.HttpPort));
    }

    /// <summary>Repeats an exchange, also while the component does not listen.</summary>
    public static async Task KeepTryingAsync(Func<Task> exchange)
    {
        while (true)
        {
            try
            {
                await exchange();
            }
            catch (Exception exception) when (exception is IOException or HttpRequestException)
            {
                // The component has not started yet, or has stopped.
            }

            await Task.Delay(Pause);
        }
    }

    /// <summary>Repeats a GET request, and reads each response until the server ends it.</summary>
    public static async Task KeepGettingAsync(string path, TlsOptions? tls, Action succeeded)
    {
        using var handler = new SocketsHttpHandler { UseProxy = false };
        if (tls is not null)
        {
            handler.SslOptions.ClientCertificates = [X509Certificate2.CreateFromPemFile(tls.CertificatePath, tls.KeyPath)];
            handler.SslOptions.CertificateRevocationCheckMode = X509RevocationMode.NoCheck;
        }

        using var client = new HttpClient(handler);
        client.DefaultRequestHeaders.Add("Authorization", "Bearer test-token");
        Uri address = new UriBuilder(tls is null ? "http" : "https", Setup.Self, Setup.HttpPort, path).Uri;
        await KeepTryingAsync(async () =>
        {
            using HttpResponseMessage response = await client.GetAsync(address, HttpCompletionOption.ResponseHeadersRead);
            response.EnsureSuccessStatusCode();
            succeeded();
            await response.Content.CopyToAsync(Stream.Null);
        });
    }

    private static Task HoldConnectionsAsync(SocketNetwork network, int port)
    {
        var held = new List<IConnection>();
        return KeepTryingAsync(async () =>
        {
            while (held.Count < SilentConnections)
            {
                held.Add(await network.ConnectAsync(new NetworkAddress(Setup.Self, port), CancellationToken.None));
                if (port == Setup.HttpPort && held.Count == 1)
                {
                    // A web server closes an idle connection at once, but waits for a request that has begun.
                    await held[0].WriteAsync("GET / HTTP/1.1\r\n"u8.ToArray(), CancellationToken.None);
                }
            }
        });
    }
}
