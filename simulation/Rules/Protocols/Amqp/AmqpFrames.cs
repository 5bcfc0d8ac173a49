using System.Runtime.InteropServices;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Rules.Protocols.Amqp;

/// <summary>Assembles the commands of one direction of a connection. It stops at the first malformed frame.</summary>
internal sealed class AmqpFrames
{
    public const int HeaderBytes = 7;

    private const int MethodFrame = 1, HeaderFrame = 2, BodyFrame = 3, FrameEnd = 0xCE;
    private const int FrameBytesMax = 16 << 20;

    private readonly List<byte> _unread = [];
    private readonly Dictionary<int, AmqpCommand> _awaitingContent = [];
    private long _offset;
    private bool _isMalformed;

    public static ReadOnlySpan<byte> Preface => "AMQP\0\0\t\u0001"u8;

    /// <summary>Returns the commands that the next bytes complete.</summary>
    public List<AmqpCommand> Read(ReadOnlySpan<byte> bytes)
    {
        List<AmqpCommand> commands = [];
        _unread.AddRange(_isMalformed ? [] : bytes);
        var reader = new ByteReader(CollectionsMarshal.AsSpan(_unread));
        if (_offset == 0 && reader.Rest.StartsWith(Preface))
        {
            commands.Add(new AmqpCommand(0, AmqpMethod.None, []) { End = reader.Take(Preface.Length).Length });
        }

        int start = reader.Position;
        for (; reader.Rest.Length > HeaderBytes; start = reader.Position)
        {
            (long type, int channel, long size) = (reader.Number(1), (int)reader.Number(2), reader.Number(4));
            ReadOnlySpan<byte> payload = reader.Take(size);
            if (reader.Number(1) != FrameEnd)
            {
                _isMalformed = !reader.IsCut || size > FrameBytesMax;
                break;
            }

            if (Add(type, channel, payload, _offset + start) is { } command)
            {
                command.End = _offset + reader.Position;
                commands.Add(command);
            }
        }

        _offset += start;
        _unread.RemoveRange(0, start);
        return commands;
    }

    private AmqpCommand? Add(long type, int channel, ReadOnlySpan<byte> payload, long start)
    {
        AmqpCommand? command = _awaitingContent.GetValueOrDefault(channel);
        switch (type)
        {
            case MethodFrame:
                var reader = new ByteReader(payload);
                command = new AmqpCommand(channel, unchecked((AmqpMethod)reader.Number(4)), [.. reader.Rest]) { Start = start };
                if (command.Method is not (AmqpMethod.Publish or AmqpMethod.Return or AmqpMethod.Deliver or AmqpMethod.GetOk))
                {
                    return command;
                }

                _awaitingContent[channel] = command;
                break;
            case HeaderFrame:
                command?.Content = new AmqpContent(payload);
                break;
            case BodyFrame:
                command?.Content?.Add(payload);
                break;
            default:
                return new AmqpCommand(channel, AmqpMethod.None, []);
        }

        return command is { Content.IsComplete: true } && _awaitingContent.Remove(channel) ? command : null;
    }
}
