using SimGraph.Runtime.Messaging;
using SimGraph.Runtime.Network;
using SimGraph.ZeroMq;

namespace SimGraph.StoppedComponents;

/// <summary>Stops ZeroMQ sockets while they resolve names, shake hands, receive, and wait for room to send. The option is CURVE.</summary>
internal sealed class MessageSocketStops(Setup setup) : HostedComponent
{
    private static readonly MessageSocketOptions Options = new() { SendHighWaterMark = 2, ReceiveHighWaterMark = 2 };

    private NetMqSockets? Sockets { get; set; }

    public override TimeSpan Bound => TimeSpan.FromSeconds(10);

    public override async Task StartAsync()
    {
        (IMessageSocket pull, IMessageSocket push) = await OpenAsync(Setup.Self);
        Repeat(async () =>
        {
            await pull.ReceiveAsync(CancellationToken.None);
            ReportTraffic();
        });

        // The peer never receives, so the queue fills.
        Repeat(async () => await push.SendAsync(new Message(new byte[32 << 10]), CancellationToken.None));
    }

    public override async Task StopAsync() => await Sockets!.DisposeAsync();

    public override async Task RunPeerAsync()
    {
        (_, IMessageSocket push) = await OpenAsync(Setup.Peer);
        await Peers.KeepTryingAsync(async () => await push.SendAsync(new Message(new byte[1], new byte[100]), CancellationToken.None));
    }

    private async Task<(IMessageSocket Pull, IMessageSocket Push)> OpenAsync(string host)
    {
        Sockets = new NetMqSockets { Keys = setup.KeysOf(host) };
        IMessageSocket pull = Sockets.Open(MessageSocketKind.Pull, Options);
        IMessageSocket push = Sockets.Open(MessageSocketKind.Push, Options);
        await pull.BindAsync(new NetworkAddress(host, Setup.Port), CancellationToken.None);
        await push.ConnectAsync(new NetworkAddress(Setup.Other(host), Setup.Port), CancellationToken.None);
        return (pull, push);
    }
}
