using System.Buffers.Binary;
using System.Net.Sockets;

namespace KnownBugs;

/// <summary>
/// One connection of a minimal AMQP 0-9-1 broker. It stores no messages, but delivers each to the consumer on the same channel, if any. It
/// acknowledges each message, or rejects it if the routing key is "full".
/// </summary>
internal sealed class AmqpBroker(NetworkStream stream)
{
    private const byte MethodFrame = 1;
    private const byte HeaderFrame = 2;
    private const byte BodyFrame = 3;
    private const byte HeartbeatFrame = 8;
    private const byte FrameEnd = 0xCE;

    private readonly Dictionary<ushort, Channel> _channels = [];

    public static Task<int> ServeAsync() => TcpServer.RunAsync(5672, static stream => new AmqpBroker(stream).RunAsync());

    private async Task RunAsync()
    {
        await stream.ReadExactlyAsync(new byte["AMQP0091".Length]);
        // Connection.Start: version 0-9, no server properties, and the offered mechanisms and locales.
        await SendAsync(MethodFrame, 0, [0, 10, 0, 10, 0, 9, 0, 0, 0, 0, 0, 0, 0, 5, .. "PLAIN"u8, 0, 0, 0, 5, .. "en_US"u8]);
        byte[] start = new byte[7];
        while (true)
        {
            await stream.ReadExactlyAsync(start);
            ushort number = BinaryPrimitives.ReadUInt16BigEndian(start.AsSpan(1));
            byte[] frame = new byte[BinaryPrimitives.ReadInt32BigEndian(start.AsSpan(3)) + 1];
            await stream.ReadExactlyAsync(frame);
            switch (start[0])
            {
                case MethodFrame when Answer(number, frame) is { } answer:
                    await SendAsync(MethodFrame, number, answer);
                    break;
                case HeaderFrame or BodyFrame:
                    await ReceiveContentAsync(start[0], number, frame[..^1]);
                    break;
                case HeartbeatFrame:
                    await SendAsync(HeartbeatFrame, 0, []);
                    break;
            }
        }
    }

    private async Task ReceiveContentAsync(byte type, ushort number, byte[] content)
    {
        Channel channel = _channels[number];
        channel.Missing = type == HeaderFrame ? BinaryPrimitives.ReadInt64BigEndian(content.AsSpan(4)) : channel.Missing - content.Length;
        if (channel.ConsumerTag is not null)
        {
            await SendAsync(type, number, content);
        }

        if (channel.Missing == 0)
        {
            await SendAsync(MethodFrame, number, [0, 60, 0, (byte)(channel.Rejects ? 120 : 80), .. BigEndian(channel.Messages), 0]);
        }
    }

    /// <summary>Class and method are two bytes each.</summary>
    private byte[]? Answer(ushort number, byte[] method) => (method[1], method[3]) switch
    {
        // Tune: 2047 channels, frames of 128 KiB, heartbeats only if the client wants them.
        (10, 11) => [0, 10, 0, 30, 7, 255, 0, 2, 0, 0, 0, 0],
        (10, 40) => [0, 10, 0, 41, 0],
        (10, 50) => [0, 10, 0, 51],
        (20, 10) => Open(number),
        (20, 40) => [0, 20, 0, 41],
        (50, 10) => [0, 50, 0, 11, .. FirstString(method), 0, 0, 0, 0, 0, 0, 0, 0],
        (60, 20) => [0, 60, 0, 21, .. _channels[number].ConsumerTag = SecondString(method)],
        (60, 40) => Publish(_channels[number], SecondString(method)),
        (85, 10) => [0, 85, 0, 11],
        _ => null,
    };

    private byte[] Open(ushort number)
    {
        _channels[number] = new Channel();
        return [0, 20, 0, 11, 0, 0, 0, 0];
    }

    private static byte[]? Publish(Channel channel, byte[] routingKey)
    {
        channel.Messages++;
        channel.Rejects = routingKey.AsSpan(1).SequenceEqual("full"u8);
        return channel.ConsumerTag is { } tag ? [0, 60, 0, 60, .. tag, .. BigEndian(channel.Messages), 0, 0, .. routingKey] : null;
    }

    // Includes the string's length byte. Two reserved bytes precede it.
    private static byte[] FirstString(byte[] method) => method[6..(7 + method[6])];

    private static byte[] SecondString(byte[] method) => FirstString(method[(1 + method[6])..]);

    private static byte[] BigEndian(long value)
    {
        byte[] bytes = new byte[sizeof(long)];
        BinaryPrimitives.WriteInt64BigEndian(bytes, value);
        return bytes;
    }

    private ValueTask SendAsync(byte type, ushort channel, byte[] payload) =>
        stream.WriteAsync((byte[])[type, .. BigEndian(channel)[^2..], .. BigEndian(payload.Length)[^4..], .. payload, FrameEnd]);

    private sealed class Channel
    {
        public byte[]? ConsumerTag { get; set; }

        public long Messages { get; set; }

        public long Missing { get; set; }

        public bool Rejects { get; set; }
    }
}
