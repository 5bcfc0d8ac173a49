using System.Buffers.Binary;

namespace SimGraph.Rules.Protocols.Amqp;

/// <summary>A method with its content. <see cref="AmqpFrames"/> assembles it, and <see cref="AmqpSession"/> adds its meaning.</summary>
internal sealed class AmqpCommand(int channel, AmqpMethod method, byte[] arguments)
{
    private const int ArgumentsStart = AmqpFrames.HeaderBytes + sizeof(int);
    private const byte Requeue = 2;

    public int Channel => channel;

    public AmqpMethod Method => method;

    public ReadOnlySpan<byte> Arguments => arguments;

    /// <summary>The offset of its first frame in its direction of the connection.</summary>
    public long Start { get; init; }

    public long End { get; set; }

    public AmqpContent? Content { get; set; }

    /// <summary>Null if it only sets up the connection or keeps it alive.</summary>
    public string? Text { get; set; }

    /// <summary>The exchange and the routing key of a published message, or the queue of any other command.</summary>
    public string Address { get; set; } = string.Empty;

    /// <summary>The number of a message in its channel.</summary>
    public long Tag { get; set; }

    /// <summary>Whether the receiver of this message, or of the messages that this command asks for, acknowledges them.</summary>
    public bool IsAcknowledged { get; set; }

    public bool IsInTransaction { get; set; }

    /// <summary>Whether the broker returns this published message if no queue takes it.</summary>
    public bool IsMandatory { get; set; }

    /// <summary>For a return: the published message that no queue has taken.</summary>
    public AmqpCommand? Returned { get; set; }

    /// <summary>What the commit or the confirm of this message makes final: its acknowledgement in a transaction, or its return.</summary>
    public AmqpCommand? Outcome { get; set; }

    /// <summary>For a consumer that names no queue: the declaration whose <see cref="Address"/> it uses.</summary>
    public AmqpCommand? Declaration { get; set; }

    public bool IsError { get; set; }

    /// <summary>The requests that it answers, or the messages that it acknowledges, commits or discards.</summary>
    public List<AmqpCommand> Settled { get; set; } = [];

    /// <summary>Makes an acknowledgement negative. From a consumer, it then returns the message to its queue.</summary>
    public static void Negate(Span<byte> frame)
    {
        BinaryPrimitives.WriteInt32BigEndian(frame[AmqpFrames.HeaderBytes..], (int)AmqpMethod.Nack);
        frame[ArgumentsStart + sizeof(long)] |= Requeue;
    }

    /// <summary>Addresses this published message to a queue that does not exist, so that the broker counts it and drops it.</summary>
    public void Misdirect(Span<byte> frame)
    {
        Span<byte> address = frame.Slice(ArgumentsStart, arguments.Length)[sizeof(short)..];
        address.Fill((byte)'?');
        (address[0], address[1], address[^1]) = (0, (byte)address[2..^1].Length, 0);
    }
}
