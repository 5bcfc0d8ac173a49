using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Rules.Protocols.MongoDb;

/// <summary>The protocol of MongoDB: OP_MSG, and the older messages with which a connection begins.</summary>
internal sealed class MongoProtocol : IProtocol
{
    public string Name => "MongoDB";

    public bool ExpectsAnswers => true;

    public IReadOnlyList<ProtocolMessage>? Read(ReadOnlySpan<byte> client, ReadOnlySpan<byte> server)
    {
        if (!MongoMessage.IsRequest(client))
        {
            return null;
        }

        List<ProtocolMessage> messages = [];
        Dictionary<long, int> positions = [];
        for (var reader = new ByteReader(client); reader.HasMore;)
        {
            var command = MongoMessage.Read(ref reader);
            positions.TryAdd(command.Id, messages.Count);
            ProtocolMessage request = RequestOf(command.Document, reader.Position) with { IsOneWay = command.HasMoreToCome };
            messages.Add(reader.IsCut ? request with { Text = $"{request.Text} (incomplete)", IsCut = true } : request);
        }

        // A stream of answers belongs to one request. Its later parts refer to the server's own numbers.
        int? streamed = null;
        for (var reader = new ByteReader(server); MongoMessage.Read(ref reader) is var reply && !reader.IsCut;)
        {
            int? asked = streamed ?? (positions.Remove(reply.Asked, out int found) ? found : null);
            messages.Add(asked is { } position
                ? AnswerOf(reply.Document, messages[position], reader.Position) with { IsAnswer = true, Request = position }
                : new ProtocolMessage(false, reader.Position, "further answer") { IsRoutine = true });
            streamed = reply.HasMoreToCome ? asked : null;
        }

        return messages;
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
