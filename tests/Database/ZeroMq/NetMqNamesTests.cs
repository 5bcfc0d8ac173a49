using System.Net;
using SimGraph.Runtime.Messaging;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Production;
using SimGraph.ZeroMq;
using Xunit;

namespace SimGraph.Tests.ZeroMq;

/// <summary>Tests host name resolution, which NetMQ itself would do on the thread that all sockets share.</summary>
public sealed class NetMqNamesTests
{
    private static readonly MessageSocketOptions Options = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_hung_lookup_blocks_neither_other_sockets_nor_disposal()
    {
        await using var sockets = new NetMqSockets(
            "zeromq", new DnsNameResolver(static _ => new TaskCompletionSource<IPAddress[]>().Task));
        IMessageSocket waiting = sockets.Open(MessageSocketKind.Push, Options);
        await waiting.ConnectAsync(new NetworkAddress("silent.test", 9), Cancellation);

        await using IMessageSocket pull = sockets.Open(MessageSocketKind.Pull, Options);
        await AssertConnectsAsync(sockets, pull, await pull.BindAsync(new NetworkAddress("127.0.0.1", 0), Cancellation));
        await waiting.DisposeAsync();
    }

    [Fact]
    [LinuxOnly("127.0.0.2 and 127.0.0.3 must be loopback addresses")]
    public async Task A_name_with_several_addresses_connects_to_one_that_responds()
    {
        IPAddress[] hosts = [IPAddress.Parse("127.0.0.2"), IPAddress.Parse("127.0.0.3")];
        await using var sockets = new NetMqSockets("zeromq", new DnsNameResolver(_ => Task.FromResult(hosts)));
        await using IMessageSocket pull = sockets.Open(MessageSocketKind.Pull, Options);
        NetworkAddress bound = await pull.BindAsync(new NetworkAddress("127.0.0.3", 0), Cancellation);
        await AssertConnectsAsync(sockets, pull, bound with { Host = "service.test" });
    }

    private static async Task AssertConnectsAsync(NetMqSockets sockets, IMessageSocket pull, NetworkAddress address)
    {
        await using IMessageSocket push = sockets.Open(MessageSocketKind.Push, Options);
        await push.ConnectAsync(address, Cancellation);
        Assert.Equal(SendOutcome.Queued, await push.SendAsync(new Message(new byte[7]), Cancellation));
        Assert.Equal(7, (await pull.ReceiveAsync(Cancellation)).Length);
    }
}
