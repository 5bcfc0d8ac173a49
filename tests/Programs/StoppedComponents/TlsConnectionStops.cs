using Microsoft.Extensions.Logging.Abstractions;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Production;
using SimGraph.Runtime.Production.Tls;

namespace SimGraph.StoppedComponents;

/// <summary>Closes a connection during a read. With the option, a write also waits for room, because the peer never reads.</summary>
internal sealed class TlsConnectionStops(Setup setup) : HostedComponent
{
    private static readonly NetworkAddress Address = new(Setup.Peer, Setup.Port);
    private static readonly TimeSpan PeerStart = TimeSpan.FromSeconds(1);
    private IConnection? _connection;

    public override TimeSpan Bound => TimeSpan.FromMilliseconds(200);

    public override async Task StartAsync()
    {
        TlsNetwork network = await OpenAsync();
        await Task.Delay(PeerStart);
        try
        {
            _connection = await network.ConnectAsync(Address, CancellationToken.None);
        }
        catch (NetworkException)
        {
            // The peer is absent or silent. The failed handshake must leave nothing either.
            return;
        }

        ReportTraffic();
        Repeat(async () => await _connection.ReadAsync(new byte[1], CancellationToken.None));
        if (setup.HasOptions)
        {
            Repeat(async () => await _connection.WriteAsync(new byte[64 << 10], CancellationToken.None));
        }
    }

    public override Task StopAsync() => _connection?.DisposeAsync().AsTask() ?? Task.CompletedTask;

    public override async Task RunPeerAsync()
    {
        TlsNetwork network = await OpenAsync();
        await using IListener listener = await network.ListenAsync(Address, CancellationToken.None);
        await using IConnection accepted = await listener.AcceptAsync(CancellationToken.None);
        await Task.Delay(Timeout.Infinite);
    }

    private Task<TlsNetwork> OpenAsync() =>
        TlsNetwork.OpenAsync(new SocketNetwork(), setup.Tls, TimeProvider.System, NullLoggerFactory.Instance, CancellationToken.None);
}
