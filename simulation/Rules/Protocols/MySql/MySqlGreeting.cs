using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Rules.Protocols.MySql;

/// <summary>The first packet of a server.</summary>
internal sealed record MySqlGreeting(long Capabilities, byte[] Nonce, string Plugin)
{
    private const byte Version = 10;

    /// <summary>Returns null, and reads nothing, if the bytes are something else.</summary>
    public static MySqlGreeting? Read(ref ByteReader server)
    {
        if (server.Rest is not [> 40, 0, 0, 0, Version, >= (byte)'1' and <= (byte)'9', _, _, ..]
            || !server.Rest[6..8].Contains((byte)'.'))
        {
            return null;
        }

        var body = new ByteReader(server.Packet());
        body.Until(0);
        body.Take(4);
        ReadOnlySpan<byte> nonce = body.Take(8);
        (_, long low, _, long high) = (body.Number(1), body.LittleEndian(2), body.Number(3), body.LittleEndian(2));
        body.Take(11);
        return new MySqlGreeting(low | (high << 16), [.. nonce, .. body.Until(0)], MessageText.Decode(body.Until(0)));
    }
}
