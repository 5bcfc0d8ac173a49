using System.Runtime.InteropServices;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Hosting.Model.Servers.Amqp;

/// <summary>The properties and the beginning of a message. Its headers are skipped, because they may carry credentials.</summary>
internal sealed class AmqpContent
{
    private const int Headers = 13, DeliveryMode = 12, Priority = 11, MessageId = 7, FirstProperty = 15;
    private const ulong FnvPrime = 0x100000001B3;

    private readonly List<byte> _head = [];
    private readonly long _size;
    private long _received;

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

    /// <summary>FNV-1a of the whole body.</summary>
    public ulong Hash { get; private set; } = 0xCBF29CE484222325;

    public bool IsComplete => _received >= _size;

    public void Add(ReadOnlySpan<byte> body)
    {
        _received += body.Length;
        _head.AddRange(body[..Math.Min(body.Length, MessageText.ExaminedMax - _head.Count)]);
        foreach (byte next in body)
        {
            Hash = unchecked((Hash ^ next) * FnvPrime);
        }
    }

    public string Show(string address) =>
        Secrets.AreMentionedIn(address) ? Secrets.Mask : MessageText.Value(CollectionsMarshal.AsSpan(_head), _size);
}
