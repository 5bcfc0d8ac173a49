using SimGraph.Runtime.Messaging;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Production;
using SimGraph.ZeroMq;
using Xunit;

namespace SimGraph.Tests.ZeroMq;

/// <summary>Tests connections that never complete the handshake, which NetMQ itself would keep open forever.</summary>
public sealed class PeerLimitTests
{
    private const int PeersMax = 8;
    private static readonly MessageSocketOptions Options = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Silent_peers_are_closed_when_there_are_too_many_and_the_others_reconnect()
    {
        await using var sockets = new NetMqSockets("zeromq", new DnsNameResolver(), PeersMax, handshakeLimit: RealTime.NoTimeout);
        await using IMessageSocket pull = sockets.Open(MessageSocketKind.Pull, Options);
        NetworkAddress address = await pull.BindAsync(new NetworkAddress("127.0.0.1", 0), Cancellation);
        await using IMessageSocket push = sockets.Open(MessageSocketKind.Push, Options);
        await push.ConnectAsync(address, Cancellation);
        await AssertArrivesAsync(push, pull, 1);

        // With the push socket, only the last of these exceeds the limit, so none finds the port closed.
        await Task.WhenAll(Enumerable.Range(0, PeersMax).Select(_ => UnwantedPeer.RunAsync(address, [], Cancellation)));

        // ZeroMQ loses what a peer sends before it notices the end of its connection, and does not report that moment.
        Task<Message> received = pull.ReceiveAsync(Cancellation).AsTask();
        while (!received.IsCompleted)
        {
            Assert.Equal(SendOutcome.Queued, await push.SendAsync(new Message(new byte[2]), Cancellation));
        }

        Assert.Equal(2, (await received).Length);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(64)]
    [LinuxOnly("other systems do not report the byte counts of a connection")]
    public async Task A_peer_that_does_not_complete_its_handshake_in_time_is_disconnected_and_the_others_stay(int bytes)
    {
        await using var sockets = new NetMqSockets("zeromq", new DnsNameResolver(), handshakeLimit: TimeSpan.FromMilliseconds(100));
        await using IMessageSocket router = sockets.Open(MessageSocketKind.Router, Options);
        NetworkAddress address = await router.BindAsync(new NetworkAddress("127.0.0.1", 0), Cancellation);
        await using IMessageSocket dealer = sockets.Open(MessageSocketKind.Dealer, Options);
        await dealer.ConnectAsync(address, Cancellation);
        await dealer.SendAsync(new Message(new byte[1]), Cancellation);
        Message received = await router.ReceiveAsync(Cancellation);

        byte[] greeting = new byte[64];
        (greeting[0], greeting[9], greeting[10]) = (0xFF, 0x7F, 3);
        "NULL"u8.CopyTo(greeting.AsSpan(12));
        await UnwantedPeer.RunAsync(address, greeting[..bytes], Cancellation);

        // A peer that had to reconnect would have a new identity, and the message could not be routed.
        Assert.Equal(SendOutcome.Queued, await router.SendAsync(new Message([received[0], new byte[2]]), Cancellation));
        Assert.Equal(2, (await dealer.ReceiveAsync(Cancellation)).Length);
    }

    private static async Task AssertArrivesAsync(IMessageSocket push, IMessageSocket pull, int length)
    {
        Assert.Equal(SendOutcome.Queued, await push.SendAsync(new Message(new byte[length]), Cancellation));
        Assert.Equal(length, (await pull.ReceiveAsync(Cancellation)).Length);
    }
}
