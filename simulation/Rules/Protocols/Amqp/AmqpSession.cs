namespace SimGraph.Rules.Protocols.Amqp;

/// <summary>Decodes a connection piece by piece. The client's bytes may be any distance ahead of the server's.</summary>
internal sealed class AmqpSession
{
    private readonly (AmqpFrames Frames, Dictionary<int, AmqpChannel> Channels) _client = (new(), []), _server = (new(), []);

    public List<AmqpCommand> Read(bool isFromClient, ReadOnlySpan<byte> bytes)
    {
        (AmqpFrames frames, Dictionary<int, AmqpChannel> channels) = isFromClient ? _client : _server;
        List<AmqpCommand> commands = frames.Read(bytes);
        foreach (AmqpCommand command in commands)
        {
            if (!channels.TryGetValue(command.Channel, out AmqpChannel? channel))
            {
                channel = _client.Channels[command.Channel] = _server.Channels[command.Channel] = new AmqpChannel();
            }

            if (command.Method is AmqpMethod.ChannelOpen or AmqpMethod.ChannelOpenOk)
            {
                channels[command.Channel] = channel.Successor;
            }

            command.Text = isFromClient ? channel.OnClient(command) : channel.OnServer(command);
        }

        return commands;
    }
}
