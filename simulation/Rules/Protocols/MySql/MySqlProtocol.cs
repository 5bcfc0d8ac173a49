using SimGraph.Rules.Calls;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Rules.Protocols.MySql;

/// <summary>The protocol of MySQL and MariaDB, without compression.</summary>
internal sealed class MySqlProtocol : IProtocol
{
    public string Name => "MySQL";

    public bool ExpectsAnswers => true;

    public bool IsSql => true;

    public IReadOnlyList<ProtocolMessage>? Read(ReadOnlySpan<byte> client, ReadOnlySpan<byte> server)
    {
        var requests = new ByteReader(client);
        var answers = new ByteReader(server);
        if (client.IsEmpty && server is [_, _, 0, 0, MySqlPackets.Error, ..])
        {
            var refusal = MySqlResult.Read(ref answers, []);
            return [refusal.ToMessage(answers.Position, verb: string.Empty, isBinary: false, SqlSecrets.None)];
        }

        // The plaintext of a connection with TLS has no greeting.
        var greeting = MySqlGreeting.Read(ref answers);
        if (MySqlPackets.AsksForTls(client) || (greeting is null && !(server.IsEmpty && MySqlPackets.IsLogin(client))))
        {
            return null;
        }

        List<ProtocolMessage> messages = greeting is null ? [] : [new(false, answers.Position, "greeting") { IsRoutine = true }];
        new MySqlDecoder { Capabilities = greeting?.Capabilities ?? uint.MaxValue }.Read(ref requests, ref answers, messages);
        return messages;
    }
}
