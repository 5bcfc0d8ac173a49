using NaCl;
using SimGraph.Runtime.Messaging;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Production;
using SimGraph.ZeroMq;
using Xunit;

namespace SimGraph.Tests.ZeroMq;

/// <summary>Tests which peers a socket with CURVE keys accepts, and what its loopback connections expose on the wire.</summary>
public sealed class CurveSocketTests
{
    private const int GreetingBytes = 64;
    private static readonly NetworkAddress AnyPort = new("127.0.0.1", 0);
    private static readonly MessageSocketOptions Options = new();
    private static readonly TimeSpan NoTimeout = TimeSpan.FromHours(1);
    private static readonly byte[] Question = "a confidential question"u8.ToArray();
    private static readonly byte[] Answer = "a confidential answer"u8.ToArray();
    private static readonly byte[] CurveGreeting = [0xFF, .. new byte[8], 0x7F, 3, 0, .. "CURVE"u8, .. new byte[47]];

    private readonly SocketNetwork _network = new();
    private readonly TestKey _server = new();
    private readonly TestKey _client = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Messages_and_identities_are_readable_on_the_wire_only_without_keys(bool hasKeys)
    {
        await using NetMqSockets server = Sockets(hasKeys ? _server.Trusting(new TestKey(), _client) : null);
        await using NetMqSockets client = Sockets(hasKeys ? _client.Trusting(_server) : null);
        IMessageSocket router = server.Open(MessageSocketKind.Router, Options);
        IMessageSocket dealer = client.Open(MessageSocketKind.Dealer, Options with { Identity = "replica-one"u8.ToArray() });
        Task<(byte[] Sent, byte[] Received)> recording = RecordAsync(dealer, await router.BindAsync(AnyPort, Cancellation));

        await dealer.SendAsync(new Message(Question), Cancellation);
        Message request = await router.ReceiveAsync(Cancellation);
        Assert.Equal(Question, request[1].ToArray());
        await router.SendAsync(new Message([request[0], Answer]), Cancellation);
        Assert.Equal(Answer, (await dealer.ReceiveAsync(Cancellation))[0].ToArray());
        await dealer.DisposeAsync();

        (byte[] sent, byte[] received) = await recording;
        Assert.Equal(hasKeys, sent.AsSpan().IndexOf(Question) < 0);
        Assert.Equal(hasKeys, sent.AsSpan().IndexOf("replica-one"u8) < 0);
        Assert.Equal(hasKeys, received.AsSpan().IndexOf(Answer) < 0);
    }

    [Theory]
    [InlineData("a key that is not allowed")]
    [InlineData("a wrong server key")]
    [InlineData("no key")]
    public async Task A_client_is_refused_after_the_greeting_if_it_has(string problem)
    {
        await using NetMqSockets server = Sockets(_server.Trusting(_client));
        await using NetMqSockets refused = Sockets(problem switch
        {
            "a key that is not allowed" => new TestKey().Trusting(_server),
            "a wrong server key" => _client.Trusting(new TestKey()),
            _ => null,
        });
        IMessageSocket pull = server.Open(MessageSocketKind.Pull, Options);
        NetworkAddress address = await pull.BindAsync(AnyPort, Cancellation);
        IMessageSocket push = refused.Open(MessageSocketKind.Push, Options);
        Task<(byte[] Sent, byte[] Received)> recording = RecordAsync(push, address);
        await push.SendAsync(new Message(Question), Cancellation);

        Assert.InRange((await recording).Received.Length, 0, GreetingBytes);
        await AssertAllowedClientIsFirstAsync(pull, address);
    }

    /// <summary>NetMQ alone would serve these peers in plaintext, regardless of its CURVE options.</summary>
    [Theory]
    [InlineData(new byte[] { 1, 0, 10, 0, 1, 2, 3, 4, 5, 6, 7, 8, 9 })]
    [InlineData(new byte[] { 0xFF, 0, 0, 0, 0, 0, 0, 0, 1, 0x7F, 1, 8, 0, 0, 0, 1, 42 })]
    public async Task A_client_or_server_with_an_older_protocol_version_is_refused(byte[] greetingAndMessage)
    {
        await using NetMqSockets server = Sockets(_server.Trusting(_client));
        IMessageSocket pull = server.Open(MessageSocketKind.Pull, Options);
        NetworkAddress address = await pull.BindAsync(AnyPort, Cancellation);
        await AssertRefusedAsync(await _network.ConnectAsync(address, Cancellation), greetingAndMessage);
        await AssertAllowedClientIsFirstAsync(pull, address);

        await using IListener oldServer = await _network.ListenAsync(AnyPort, Cancellation);
        await using NetMqSockets client = Sockets(_client.Trusting(_server));
        IMessageSocket push = client.Open(MessageSocketKind.Push, Options);
        await push.ConnectAsync(oldServer.LocalAddress, Cancellation);
        await push.SendAsync(new Message(Question), Cancellation);
        await AssertRefusedAsync(await oldServer.AcceptAsync(Cancellation), greetingAndMessage);
    }

    [Fact]
    public async Task A_hello_with_a_transient_key_of_zero_is_refused()
    {
        await using NetMqSockets server = Sockets(_server.Trusting(_client));
        NetworkAddress address = await server.Open(MessageSocketKind.Pull, Options).BindAsync(AnyPort, Cancellation);
        byte[] box = new byte[80];
        using var cipher = new Curve25519XSalsa20Poly1305(new TestKey().Secret, new byte[CurveKeys.KeyBytes]);
        cipher.Encrypt(box, new byte[64], [.. "CurveZMQHELLO---"u8, .. new byte[8]]);

        byte[] hello = [4, 200, 5, .. "HELLO"u8, 1, 0, .. new byte[112], .. box];
        await AssertRefusedAsync(await _network.ConnectAsync(address, Cancellation), [.. CurveGreeting, .. hello]);
    }

    [Fact]
    public async Task A_silent_peer_is_disconnected_at_the_handshake_limit()
    {
        await using var server = new NetMqSockets("server", new DnsNameResolver(), handshakeLimit: TimeSpan.FromMilliseconds(50))
        {
            Keys = _server.Trusting(_client),
        };
        NetworkAddress address = await server.Open(MessageSocketKind.Pull, Options).BindAsync(AnyPort, Cancellation);
        Assert.InRange(await UnwantedPeer.RunAsync(address, [], Cancellation), 0, GreetingBytes);
    }

    [Fact]
    public async Task A_connection_above_the_limit_is_closed()
    {
        await using NetMqSockets server = Sockets(_server.Trusting(_client), peersMax: 1);
        IMessageSocket pull = server.Open(MessageSocketKind.Pull, Options);
        NetworkAddress address = await pull.BindAsync(AnyPort, Cancellation);
        await using IConnection first = await _network.ConnectAsync(address, Cancellation);
        Assert.True(await first.ReadAsync(new byte[1], Cancellation) > 0);

        await using IConnection second = await _network.ConnectAsync(address, Cancellation);
        Assert.Empty(await CopyAsync(second, null));
    }

    [Fact]
    public async Task A_router_continues_when_clients_leave_with_unread_messages()
    {
        await using NetMqSockets server = Sockets(_server.Trusting(_client));
        await using NetMqSockets client = Sockets(_client.Trusting(_server));
        IMessageSocket router = server.Open(MessageSocketKind.Router, Options with { ReceiveHighWaterMark = 2 });
        NetworkAddress address = await router.BindAsync(AnyPort, Cancellation);
        for (byte round = 0; round < 20; round++)
        {
            await using IMessageSocket dealer = client.Open(MessageSocketKind.Dealer, Options);
            await dealer.ConnectAsync(address, Cancellation);
            for (int i = 0; i < 10; i++)
            {
                await dealer.SendAsync(new Message([new[] { round }, Question]), Cancellation);
            }

            Message received;
            do
            {
                received = await router.ReceiveAsync(Cancellation);
                Assert.Equal(3, received.Count);
            }
            while (received[1].Span[0] != round);
        }
    }

    private static NetMqSockets Sockets(CurveKeys? keys, int peersMax = 1000) =>
        new("zeromq", new DnsNameResolver(), peersMax, NoTimeout) { Keys = keys };

    private async Task AssertAllowedClientIsFirstAsync(IMessageSocket pull, NetworkAddress address)
    {
        await using NetMqSockets allowed = Sockets(_client.Trusting(_server));
        IMessageSocket push = allowed.Open(MessageSocketKind.Push, Options);
        await push.ConnectAsync(address, Cancellation);
        await push.SendAsync(new Message(Answer), Cancellation);
        Assert.Equal(Answer, (await pull.ReceiveAsync(Cancellation))[0].ToArray());
    }

    private static async Task AssertRefusedAsync(IConnection connection, byte[] bytes)
    {
        await using (connection)
        {
            await connection.WriteAsync(bytes, Cancellation);
            Assert.InRange((await CopyAsync(connection, null)).Length, 0, GreetingBytes);
        }
    }

    /// <summary>
    /// Connects the socket through a proxy, and returns the traffic of its first connection once that connection has ended.
    /// </summary>
    private async Task<(byte[] Sent, byte[] Received)> RecordAsync(IMessageSocket socket, NetworkAddress server)
    {
        await using IListener proxy = await _network.ListenAsync(AnyPort, Cancellation);
        await socket.ConnectAsync(proxy.LocalAddress, Cancellation);
        await using IConnection near = await proxy.AcceptAsync(Cancellation);
        await using IConnection far = await _network.ConnectAsync(server, Cancellation);
        byte[][] bytes = await Task.WhenAll(CopyAsync(near, far), CopyAsync(far, near));
        return (bytes[0], bytes[1]);
    }

    private static async Task<byte[]> CopyAsync(IConnection from, IConnection? to)
    {
        var seen = new List<byte>();
        byte[] buffer = new byte[1024];
        try
        {
            while (await from.ReadAsync(buffer, Cancellation) is > 0 and var read)
            {
                seen.AddRange(buffer[..read]);
                await (to?.WriteAsync(buffer.AsMemory(0, read), Cancellation) ?? ValueTask.CompletedTask);
            }
        }
        catch (NetworkException)
        {
            // A reset also ends the connection.
        }

        to?.Abort();
        return [.. seen];
    }
}
