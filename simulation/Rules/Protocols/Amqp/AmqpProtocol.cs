using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Rules.Protocols.Amqp;

/// <summary>AMQP 0-9-1, with the publisher confirms of RabbitMQ.</summary>
internal sealed class AmqpProtocol : IProtocol
{
    public string Name => "AMQP";

    public IReadOnlyList<ProtocolMessage>? Read(ReadOnlySpan<byte> client, ReadOnlySpan<byte> server)
    {
        if (!client.StartsWith(AmqpFrames.Preface))
        {
            return null;
        }

        var session = new AmqpSession();
        List<AmqpCommand> requests = session.Read(isFromClient: true, client);
        var positions = requests.Index().ToDictionary(static one => one.Item, static one => one.Index);
        List<ProtocolMessage> messages = requests.ConvertAll(static request => MessageOf(request, isFromClient: true));
        foreach (AmqpCommand command in session.Read(isFromClient: false, server))
        {
            ProtocolMessage message = MessageOf(command, isFromClient: false);
            messages.AddRange(
                command.Settled.Select(request => message with { IsAnswer = true, Request = positions[request] }).DefaultIfEmpty(message));
        }

        return messages;
    }

    private static ProtocolMessage MessageOf(AmqpCommand command, bool isFromClient)
    {
        string routine = command.Method switch
        {
            AmqpMethod.None when command.End > AmqpFrames.Preface.Length => "heartbeat",
            AmqpMethod.ConfirmSelect => "ask for confirms",
            AmqpMethod.ConnectionClose or AmqpMethod.ChannelClose => "close",
            _ => command.Channel == 0 ? "connection handshake" : "channel handshake",
        };
        return new ProtocolMessage(isFromClient, (int)command.End, MessageText.Line(command.Text ?? routine))
        {
            IsRoutine = command.Text is null,
            IsError = command.IsError,
            Detail = command.Content?.Id is { } id ? MessageText.Line($"message-id: {id}") : string.Empty,
        };
    }
}
