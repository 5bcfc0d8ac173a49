using Microsoft.Extensions.Logging.Abstractions;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Production;
using SimGraph.Runtime.Production.Tls;

namespace SimGraph.StoppedComponents;

/// <summary>
/// Stops a listener during handshakes, each of which reads the certificate files again. With the option, a caller accepts the connections;
/// without it, they fill the listener's queue.
/// </summary>
internal sealed class TlsListenerStops(Setup setup) : HostedComponent
{
    private static readonly NetworkAddress Address = new(Setup.Self, Setup.Port);
    private IListener? _listener;

    // Less than the handshake timeout, which a stop must not wait for.
    public override TimeSpan Bound => TimeSpan.FromSeconds(1);

    public override async Task StartAsync()
    {
        Directory.CreateDirectory(Setup.Data);
        string certificate = Path.Join(Setup.Data, "node.pem");
        await File.WriteAllTextAsync(certificate, await File.ReadAllTextAsync(setup.Tls.CertificatePath));
        TlsNetwork network = await OpenAsync(
            setup.Tls with { CertificatePath = certificate, ReloadInterval = TimeSpan.Zero, PendingConnectionsMax = 3 });

        // The first handshake finds a changed file, and loads it.
        await File.AppendAllTextAsync(certificate, "\n");
        _listener = await network.ListenAsync(Address, CancellationToken.None);
        if (setup.HasOptions)
        {
            Repeat(async () =>
            {
                await using IConnection connection = await _listener.AcceptAsync(CancellationToken.None);
                connection.Abort();
            });
        }
    }

    public override async Task StopAsync() => await _listener!.DisposeAsync();

    public override async Task RunPeerAsync()
    {
        TlsNetwork network = await OpenAsync(setup.Tls);
        var held = new List<IConnection>();
        await Peers.KeepTryingAsync(async () =>
        {
            held.Add(await network.ConnectAsync(Address, CancellationToken.None));
            ReportTraffic();
        });
    }

    private static Task<TlsNetwork> OpenAsync(TlsOptions options) =>
        TlsNetwork.OpenAsync(new SocketNetwork(), options, TimeProvider.System, NullLoggerFactory.Instance, CancellationToken.None);
}
