using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Rules.Protocols.PostgreSql;

/// <summary>Version 3 of the protocol of PostgreSQL.</summary>
internal sealed class PostgresProtocol : IProtocol
{
    public string Name => "PostgreSQL";

    public bool ExpectsAnswers => true;

    public bool IsSql => true;

    public IReadOnlyList<ProtocolMessage>? Read(ReadOnlySpan<byte> client, ReadOnlySpan<byte> server)
    {
        var messages = new List<ProtocolMessage>();
        var requests = new ByteReader(client);
        var answers = new ByteReader(server);
        while (requests.Rest is [0, 0, 0, 8, 4, 210, 22, 47 or 48, ..] && answers.Rest is [] or [(byte)'N', ..])
        {
            requests.Take(8);
            messages.Add(new ProtocolMessage(true, requests.Position, "ask for encryption") { IsRoutine = true });
            if (!answers.Take(1).IsEmpty)
            {
                messages.Add(new ProtocolMessage(false, answers.Position, "no encryption")
                {
                    IsRoutine = true, IsAnswer = true, Request = messages.Count - 1,
                });
            }
        }

        if (requests.Rest is [0, 0, _, _, 4, 210, 22, 46, ..])
        {
            messages.Add(new ProtocolMessage(true, client.Length, "cancel the running statement"));
        }
        else if (requests.Rest is [0, 0, _, _, 0, 3, 0, _, >= (byte)'A', ..])
        {
            requests.Take(requests.Number(4) - 4);
            messages.Add(new ProtocolMessage(true, requests.Position, "start a session") { IsRoutine = true });
            var statements = new PostgresRequests(messages);
            statements.Read(ref requests);
            new PostgresAnswers(messages, statements.Batches).Read(ref answers);
        }

        return messages.Count > 0 ? messages : null;
    }
}
