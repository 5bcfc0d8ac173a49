using SimGraph.Rules.Calls;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Rules.Protocols.Amqp;

/// <summary>The properties and the body of a message. Its headers are skipped, because they may carry credentials.</summary>
internal sealed class AmqpContent
{
    private const int Headers = 13, DeliveryMode = 12, Priority = 11, MessageId = 7, FirstProperty = 15;

    private readonly long _size;

    public AmqpContent(ReadOnlySpan<byte> header)
    {
        var reader = new ByteReader(header);
        reader.Take(4);
        _size = reader.Number(8);
        long flags = reader.Number(2);
        for (int bit = FirstProperty; bit >= MessageId; bit--)
        {
            ReadOnlySpan<byte> value = ((flags >> bit) & 1) == 0 ? []
                : reader.Take(bit is DeliveryMode or Priority ? 1 : reader.Number(bit == Headers ? 4 : 1));
            IsPersistent |= bit == DeliveryMode && value is [2];
            Id = bit == MessageId && !value.IsEmpty ? MessageText.Decode(value) : null;
        }
    }

    public string? Id { get; }

    public bool IsPersistent { get; }

    public CallBody Body { get; } = new();

    public bool IsComplete => Body.Length >= _size;

    public void Add(ReadOnlySpan<byte> body) => Body.Add(body);

    public string Show(string address) =>
        Secrets.AreMentionedIn(address) ? Secrets.Mask : MessageText.Value(Body.Head, _size);
}
