namespace SimGraph.Simulation.Trace.Messages;

/// <summary>The records of TLS, for a connection whose plaintext is unknown.</summary>
internal sealed class TlsProtocol : IProtocol
{
    private const int HeaderBytes = 5;
    private const byte ChangeCipher = 20;
    private const byte Alert = 21;
    private const byte Handshake = 22;
    private const byte Data = 23;

    public string Name => "TLS";

    /// <summary>Returns the type and the end of each record. The last one may end after the bytes.</summary>
    public static List<(byte Type, int End)> RecordsOf(ReadOnlySpan<byte> bytes)
    {
        // PostgreSQL asks for TLS with eight bytes, and agrees with one. In MySQL, each end first sends one packet.
        int position = bytes switch
        {
            [0, 0, 0, 8, 4, 210, 22, 47, ..] => 8,
            [(byte)'S', Handshake, ..] => 1,
            [32, 0, 0, 1, ..] or [_, 0, 0, 0, 10, ..] => 4 + bytes[0],
            _ => 0,
        };
        var records = new List<(byte Type, int End)>();
        while (position < bytes.Length && bytes[position..] is [>= ChangeCipher and <= Data and var type, 3, <= 4, var high, var low, ..])
        {
            position += HeaderBytes + (high << 8) + low;
            records.Add((type, position));
        }

        return records;
    }

    public IReadOnlyList<ProtocolMessage>? Read(ReadOnlySpan<byte> client, ReadOnlySpan<byte> server)
    {
        List<(byte Type, int End)> requests = RecordsOf(client);
        if (requests is not [(Handshake, _), ..])
        {
            return null;
        }

        // TLS 1.3 disguises the end of its handshake as data: the client's first such record, and the server's first flight. It has no
        // handshake record after the change of cipher. Only the first record of that flight can be recognized here.
        List<(byte Type, int End)> answers = RecordsOf(server);
        int change = answers.FindIndex(record => record.Type != Handshake);
        bool isDisguised = change >= 0 && answers.Skip(change).All(record => record.Type != Handshake);
        return [.. MessagesOf(requests, true, isDisguised, client.Length), .. MessagesOf(answers, false, isDisguised, server.Length)];
    }

    private static IEnumerable<ProtocolMessage> MessagesOf(
        List<(byte Type, int End)> records, bool isFromClient, bool isDisguised, int length)
    {
        int firstData = records.FindIndex(record => record.Type == Data);
        for (int i = 0; i < records.Count; i++)
        {
            (byte type, int end) = records[i];
            bool isData = type == Data && !(isDisguised && i == firstData);
            string text = isData ? $"{MessageText.Count(end - (i > 0 ? records[i - 1].End : 0), "byte")}, encrypted"
                : type == Alert ? "TLS alert"
                : "TLS handshake";
            yield return new ProtocolMessage(isFromClient, Math.Min(end, length), text) { IsRoutine = !isData && type != Alert };
        }
    }
}
