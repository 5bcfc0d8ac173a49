using System.Buffers.Binary;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Messaging;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Production;
using SimGraph.ZeroMq;
using Xunit;

namespace SimGraph.Tests.ZeroMq;

/// <summary>Tests the limits on the messages of all peers together. NetMQ's own limits apply to each peer.</summary>
public sealed class PeerMemoryTests
{
    private const int MiB = 1024 * 1024;
    private const int LargeBytes = 64 * 1024;
    private static readonly NetworkAddress AnyPort = new("127.0.0.1", 0);
    private static readonly MessageSocketOptions Options = new();

    private readonly TestKey _key = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    [LinuxOnly("on Windows, NetMQ does not give access to its connections")]
    public async Task A_peer_that_stops_reading_is_disconnected_before_its_queue_is_full_and_the_others_stay(bool hasKeys)
    {
        await using NetMqSockets server = Sockets(hasKeys, peerBytesMax: 4 * MiB);
        await using NetMqSockets clients = Sockets(hasKeys, peerBytesMax: null);
        IMessageSocket router = server.Open(MessageSocketKind.Router, Options);
        NetworkAddress address = await router.BindAsync(AnyPort, Cancellation);
        (_, ReadOnlyMemory<byte> stalled) = await JoinAsync(clients, router, address);
        (IMessageSocket reader, ReadOnlyMemory<byte> reading) = await JoinAsync(clients, router, address);

        // The router assigns the identities, so a peer that has connected again is unreachable under its old one. Without the limit, its
        // queue would take all these messages.
        int queued = 0;
        while (await router.SendAsync(new Message([stalled, new byte[LargeBytes]]), Cancellation) == SendOutcome.Queued)
        {
            Assert.True(++queued < Options.SendHighWaterMark, "the peer is still connected");
            Assert.Equal(SendOutcome.Queued, await router.SendAsync(new Message([reading, new byte[LargeBytes]]), Cancellation));
            await reader.ReceiveAsync(Cancellation);
        }
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Large_and_small_messages_of_many_peers_arrive_in_order(bool hasKeys)
    {
        const int Peers = 6;
        int[] lengths = [4096, 4097, 1, LargeBytes, 300, LargeBytes, 4096 + PeerRelay.FrameOverhead];
        await using NetMqSockets server = Sockets(hasKeys, peerBytesMax: MiB);
        await using NetMqSockets clients = Sockets(hasKeys, peerBytesMax: null);
        IMessageSocket pull = server.Open(MessageSocketKind.Pull, Options);
        NetworkAddress address = await pull.BindAsync(AnyPort, Cancellation);
        for (byte peer = 0; peer < Peers; peer++)
        {
            IMessageSocket push = clients.Open(MessageSocketKind.Push, Options);
            await push.ConnectAsync(address, Cancellation);
            foreach (int length in lengths)
            {
                await push.SendAsync(new Message(Enumerable.Repeat(peer, length).ToArray()), Cancellation);
            }
        }

        int[] counts = new int[Peers];
        for (int i = 0; i < Peers * lengths.Length; i++)
        {
            Message received = await pull.ReceiveAsync(Cancellation);
            Assert.Equal(lengths[counts[received[0].Span[0]]++], received.Length);
        }
    }

    [Fact]
    public async Task A_large_frame_is_not_read_until_the_socket_has_received_the_one_before()
    {
        var gate = new FrameGate(bytesMax: LargeBytes, frameBytesMax: LargeBytes, overheadBytes: 0);
        var socket = new MemoryConnection([]);
        var first = new MemoryConnection(LongFrame(LargeBytes));
        var second = new MemoryConnection(LongFrame(LargeBytes));
        Task passing = gate.PassAsync(first, socket, Cancellation);
        Task waiting = gate.PassAsync(second, socket, Cancellation);
        await gate.PassAsync(new MemoryConnection([0, 1, 42]), socket, Cancellation);
        gate.Received(new Message(new byte[1]));
        Assert.Equal((0, LargeBytes, LongFrame(LargeBytes).Length + 3), (first.Unread, second.Unread, socket.Written));

        gate.Received(new Message(new byte[LargeBytes]));
        await passing;
        await socket.WrittenAsync((2 * LongFrame(LargeBytes).Length) + 3);
        gate.Received(new Message(new byte[LargeBytes]));
        await waiting;
        Assert.Equal(0, second.Unread);
    }

    [Fact]
    public async Task A_peer_that_ends_within_a_frame_or_exceeds_its_size_leaves_room_for_the_next()
    {
        var gate = new FrameGate(bytesMax: LargeBytes, frameBytesMax: LargeBytes, overheadBytes: 0);
        var socket = new MemoryConnection([]);
        foreach (byte[] bytes in (byte[][])[LongFrame(LargeBytes)[..^1], LongFrame(LargeBytes + 1)])
        {
            await Assert.ThrowsAsync<NetworkException>(() => gate.PassAsync(new MemoryConnection(bytes), socket, Cancellation));
        }

        Task passing = gate.PassAsync(new MemoryConnection(LongFrame(LargeBytes)), socket, Cancellation);
        Assert.Equal(LongFrame(LargeBytes).Length, socket.Written);
        gate.Received(new Message(new byte[LargeBytes]));
        await passing;
    }

    private static byte[] LongFrame(int length)
    {
        byte[] frame = new byte[1 + sizeof(long) + length];
        frame[0] = 0x02;
        BinaryPrimitives.WriteInt64BigEndian(frame.AsSpan(1), length);
        return frame;
    }

    private static async Task<(IMessageSocket Dealer, ReadOnlyMemory<byte> Identity)> JoinAsync(
        NetMqSockets clients, IMessageSocket router, NetworkAddress address)
    {
        IMessageSocket dealer = clients.Open(MessageSocketKind.Dealer, Options with { ReceiveHighWaterMark = 2 });
        await dealer.ConnectAsync(address, Cancellation);
        await dealer.SendAsync(new Message(new byte[1]), Cancellation);
        return (dealer, (await router.ReceiveAsync(Cancellation))[0]);
    }

    private NetMqSockets Sockets(bool hasKeys, long? peerBytesMax) =>
        new("zeromq", new DnsNameResolver(), handshakeLimit: RealTime.NoTimeout)
        {
            Keys = hasKeys ? _key.Trusting(_key) : null,
            PeerBytesMax = peerBytesMax,
        };

    /// <summary>Completes every call at once, so that the gate has done all that it can when a call to it returns.</summary>
    private sealed class MemoryConnection(byte[] input) : IConnection
    {
        private readonly AsyncSignal _wrote = new();
        private int _written;

        public NetworkAddress LocalAddress => AnyPort;

        public NetworkAddress RemoteAddress => AnyPort;

        public int Unread { get; private set; } = input.Length;

        public int Written => Volatile.Read(ref _written);

        public async Task WrittenAsync(int bytes)
        {
            while (Written < bytes)
            {
                await _wrote.WaitAsync(Cancellation);
            }
        }

        public ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken)
        {
            int count = Math.Min(Unread, buffer.Length);
            input.AsSpan(input.Length - Unread, count).CopyTo(buffer.Span);
            Unread -= count;
            return ValueTask.FromResult(count);
        }

        public ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken)
        {
            Interlocked.Add(ref _written, buffer.Length);
            _wrote.Set();
            return ValueTask.CompletedTask;
        }

        public void CompleteWrites() => throw new NotSupportedException();

        public void Abort() => throw new NotSupportedException();

        public ValueTask DisposeAsync() => ValueTask.CompletedTask;
    }
}
