using System.Text;

namespace SimGraph.DatabaseClients.Ledgers;

/// <summary>Each entry is a persistent message in a durable queue.</summary>
/// <param name="usesConfirms">If false, an entry counts as added when the broker has answered the next request of its channel.</param>
internal sealed class RabbitMqLedger(bool usesConfirms) : ILedger
{
    private const byte MethodFrame = 1, HeaderFrame = 2, BodyFrame = 3, FrameEnd = 0xCE;
    private const byte BasicClass = 60, HasDeliveryMode = 0x10, Persistent = 2, Durable = 2, Mandatory = 1;
    private const int FrameHeadBytes = 7, LengthOffset = 3;
    private const string Queue = "entries";

    private readonly ServerConnection _connection = new();
    private byte _channel;

    // The class is in the upper half.
    private enum Method
    {
        StartOk = 0x0A_000B,
        TuneOk = 0x0A_001F,
        Open = 0x0A_0028,
        Close = 0x0A_0032,
        OpenChannel = 0x14_000A,
        CloseChannel = 0x14_0028,
        DeclareQueue = 0x32_000A,
        Publish = 0x3C_0028,
        Get = 0x3C_0046,
        GetOk = 0x3C_0047,
        Ack = 0x3C_0050,
        SelectConfirms = 0x55_000A,
    }

    private static byte[] EmptyTable => BigEndian.Of(0);

    private static byte[] Reserved => [0, 0];

    public async Task OpenAsync(CancellationToken cancellation)
    {
        await _connection.OpenAsync(5672, cancellation);
        await AskAsync([.. "AMQP"u8, 0, 0, 9, 1], cancellation);
        byte[] login = [.. EmptyTable, .. Text("PLAIN"), .. WithLength([.. "\0guest\0guest"u8]), .. Text("en_US")];
        await AskAsync(Call(Method.StartOk, login), cancellation);

        // One channel, frames of 8 KiB, and no heartbeats.
        byte[] limits = [0, 1, .. BigEndian.Of(8192), 0, 0];
        await AskAsync([.. Call(Method.TuneOk, limits), .. Call(Method.Open, [.. Text("/"), .. Reserved])], cancellation);
        _channel = 1;
        await AskAsync(Call(Method.OpenChannel, [0]), cancellation);
        await AskAsync(DeclareQueue(), cancellation);
        if (usesConfirms)
        {
            await AskAsync(Call(Method.SelectConfirms, [0]), cancellation);
        }
    }

    public async Task AddAsync(int entry, CancellationToken cancellation)
    {
        byte[] bodyLength = [.. BigEndian.Of(0), .. BigEndian.Of(sizeof(int))];
        byte[] frames =
        [
            .. Call(Method.Publish, [.. Reserved, .. Text(string.Empty), .. Text(Queue), Mandatory]),
            .. Frame(HeaderFrame, [0, BasicClass, .. Reserved, .. bodyLength, HasDeliveryMode, 0, Persistent]),
            .. Frame(BodyFrame, BigEndian.Of(entry)),
            .. usesConfirms ? [] : DeclareQueue(),
        ];
        if (await AskAsync(frames, cancellation) != Method.Ack && usesConfirms)
        {
            throw new IOException("the broker has refused the message");
        }
    }

    // It acknowledges nothing, so the messages return to the queue if the attempt fails.
    public async Task<int[]> ReadAsync(CancellationToken cancellation)
    {
        List<int> entries = [];
        while (await AskAsync(Call(Method.Get, [.. Reserved, .. Text(Queue), 0]), cancellation) == Method.GetOk)
        {
            // The header precedes the body.
            await ReceiveAsync(cancellation);
            entries.Add(BigEndian.At(await ReceiveAsync(cancellation), 0));
        }

        return [.. entries.Distinct()];
    }

    public void Dispose() => _connection.Dispose();

    private static byte[] Text(string text) => [(byte)text.Length, .. Encoding.ASCII.GetBytes(text)];

    private static byte[] WithLength(byte[] content) => [.. BigEndian.Of(content.Length), .. content];

    private byte[] Frame(byte type, byte[] content) => [type, 0, _channel, .. WithLength(content), FrameEnd];

    private byte[] Call(Method method, byte[] arguments) => Frame(MethodFrame, [.. BigEndian.Of((int)method), .. arguments]);

    private byte[] DeclareQueue() => Call(Method.DeclareQueue, [.. Reserved, .. Text(Queue), Durable, .. EmptyTable]);

    private async Task<Method> AskAsync(byte[] frames, CancellationToken cancellation)
    {
        await _connection.SendAsync(frames, cancellation);
        byte[] answer = await ReceiveAsync(cancellation);
        var method = (Method)BigEndian.At(answer, 0);
        return method is Method.Close or Method.CloseChannel ? throw new IOException(Encoding.ASCII.GetString(answer)) : method;
    }

    private async Task<byte[]> ReceiveAsync(CancellationToken cancellation)
    {
        int length = BigEndian.At(await _connection.ReceiveAsync(FrameHeadBytes, cancellation), LengthOffset);
        return await _connection.ReceiveAsync(length + sizeof(byte), cancellation);
    }
}
