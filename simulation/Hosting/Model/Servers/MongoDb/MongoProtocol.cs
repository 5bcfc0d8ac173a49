using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Hosting.Model.Servers.MongoDb;

/// <summary>The protocol of MongoDB: OP_MSG, and the older messages with which a connection begins.</summary>
internal sealed class MongoProtocol : IProtocol
{
    private const int Reply = 1, Query = 2004, Compressed = 2012, Message = 2013;
    private const int HeaderBytes = 16;

    public string Name => "MongoDB";

    public bool ExpectsAnswers => true;

    public IReadOnlyList<ProtocolMessage>? Read(ReadOnlySpan<byte> client, ReadOnlySpan<byte> server)
    {
        if (client.Length < HeaderBytes || BitConverter.ToInt32(client[8..]) != 0
            || BitConverter.ToInt32(client[12..]) is not (Query or Message or Compressed))
        {
            return null;
        }

        List<ProtocolMessage> messages = [];
        Dictionary<long, int> positions = [];
        for (var reader = new ByteReader(client); reader.HasMore;)
        {
            (long id, _, BsonElement? command) = ReadMessage(ref reader);
            positions[id] = messages.Count;
            ProtocolMessage request = RequestOf(command, reader.Position);
            messages.Add(reader.IsCut ? request with { Text = $"{request.Text} (incomplete)", IsCut = true } : request);
        }

        for (var reader = new ByteReader(server); ReadMessage(ref reader) is var (_, asked, reply) && !reader.IsCut;)
        {
            // A server sends its state to a monitor again and again, without further requests.
            messages.Add(positions.Remove(asked, out int position)
                ? AnswerOf(reply, messages[position], reader.Position) with { IsAnswer = true, Request = position }
                : new ProtocolMessage(false, reader.Position, "further answer") { IsRoutine = true });
        }

        return messages;
    }

    private static (long Id, long Asked, BsonElement? Document) ReadMessage(ref ByteReader reader)
    {
        var body = new ByteReader(reader.Take(reader.LittleEndian(sizeof(int)) - sizeof(int)));
        (long id, long asked, long operation, _) = (body.LittleEndian(4), body.LittleEndian(4), body.LittleEndian(4), body.Number(4));
        switch (operation)
        {
            case Query:
                body.Until(0);
                body.Take(8);
                return (id, asked, BsonElement.ReadDocument(ref body));
            case Reply:
                body.Take(16);
                return (id, asked, BsonElement.ReadDocument(ref body));
            default:
                return (id, asked, operation == Message ? ReadSections(ref body) : null);
        }
    }

    private static BsonElement ReadSections(ref ByteReader body)
    {
        const int ChecksumBytes = 4;
        List<BsonElement> fields = [];
        while (body.Rest.Length > ChecksumBytes)
        {
            if (body.Number(1) == 0)
            {
                fields.InsertRange(0, BsonElement.ReadDocument(ref body).Children);
                continue;
            }

            var sequence = new ByteReader(body.Take(body.LittleEndian(sizeof(int)) - sizeof(int)));
            (string name, List<BsonElement> documents) = (MessageText.Decode(sequence.Until(0)), []);
            while (sequence.HasMore)
            {
                documents.Add(BsonElement.ReadDocument(ref sequence));
            }

            fields.Add(BsonElement.Of(name, documents, isArray: true));
        }

        return BsonElement.Of(string.Empty, fields, isArray: false);
    }

    private static ProtocolMessage RequestOf(BsonElement? command, int end)
    {
        if (command?.Children is not [var first, .. var rest])
        {
            return new ProtocolMessage(true, end, "unreadable command");
        }

        // The arguments and the answers of these commands may contain credentials.
        if (first.Name.ToUpperInvariant() is "HELLO" or "ISMASTER" or "PING" or "BUILDINFO" or "SASLSTART" or "SASLCONTINUE" or "$QUERY"
            or "AUTHENTICATE" or "GETNONCE" or "GETLASTERROR" or "ENDSESSIONS" or "KILLCURSORS" or "REPLSETHEARTBEAT")
        {
            return new ProtocolMessage(true, end, first.Name) { IsRoutine = true };
        }

        string collection = (command["collection"] ?? first).Text is ['"', .. var name, '"'] ? name : string.Empty;
        string arguments = Secrets.AreMentionedIn(collection) ? Secrets.Mask : Show(rest);
        return Create(true, end, $"{first.Name} {collection} {arguments}") with { Command = first.Name, Collection = collection };
    }

    private static ProtocolMessage AnswerOf(BsonElement? reply, ProtocolMessage request, int end)
    {
        if (reply is null)
        {
            return new ProtocolMessage(false, end, "unreadable answer");
        }

        bool hasSecrets = request.Text.EndsWith(Secrets.Mask, StringComparison.Ordinal);
        if ((reply["ok"] is { Text: "0" } ? reply : reply["writeErrors"]?["0"] ?? reply["writeConcernError"]) is { } error)
        {
            // The message may quote values of the command.
            string reason = error["errmsg"]?.Text.Trim('"') ?? string.Empty;
            reason = hasSecrets || Secrets.AreMentionedIn(reason) ? reason.Split('{', '"', '\'')[0] : reason;
            return Create(false, end, $"ERROR {error["code"]?.Text}: {reason}") with { IsError = true };
        }

        string text = (reply["cursor"]?["firstBatch"] ?? reply["cursor"]?["nextBatch"]) switch
        {
            { Children.Count: var count } batch =>
                MessageText.Count(count, "document") + (count == 0 || hasSecrets ? null : $": {batch.Text[1..^1]}"),
            _ => !request.IsRoutine && !hasSecrets && Show(reply.Children) is [_, ..] fields ? fields : "ok",
        };
        return Create(false, end, text) with { IsRoutine = request.IsRoutine };
    }

    private static string Show(List<BsonElement> fields) => fields.FindAll(static one => one.Name is not (['$', ..] or "lsid" or "txnNumber"
        or "ordered" or "apiVersion" or "ok" or "operationTime" or "opTime" or "electionId")) is [_, ..] shown
        ? BsonElement.Of(string.Empty, shown, isArray: false).Text : string.Empty;

    private static ProtocolMessage Create(bool isFromClient, int end, string text)
    {
        (string line, string detail) = (MessageText.Line(text), MessageText.Lines(text));
        return new ProtocolMessage(isFromClient, end, line) { Detail = detail == line ? string.Empty : detail };
    }
}
