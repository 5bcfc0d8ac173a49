using System.Diagnostics;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Protocols.MongoDb;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Hosting.Model.Servers.MongoDb;

/// <summary>A connection to MongoDB. Its calls are never refused.</summary>
internal sealed class MongoConversation : Conversation
{
    private const int OperationOffset = 12, Compressed = 2012;

    private readonly MongoProtocol _protocol = new();

    public static CallProtocol Traits { get; } = new("MongoDB", ServerRole.Database)
    {
        ConflictRepair = "Let the database decide: use a unique index, an operator such as $inc, or the old value in the update's filter.",
    };

    public override CallProtocol Protocol => Traits;

    public override bool Recognizes(ReadOnlySpan<byte> first) => _protocol.Read(first, []) is not null;

    // Each command names its database. The exception is bulkWrite, which goes to "admin" and lists its collections.
    public override (string User, string Database)? SessionIn(ReadOnlySpan<byte> request)
    {
        BsonElement? command = CommandOf(request);
        BsonElement? name = command?["nsInfo"]?.Children.FirstOrDefault()?["ns"] ?? command?[BsonElement.DatabaseField];
        string? database = name?.Text is ['"', .. var text, '"'] ? text.Split('.')[0] : null;
        return database is null or "admin" or "config" or "local" or "$external" ? null : (string.Empty, database);
    }

    public override bool IsComplete(ReadOnlySpan<byte> request) =>
        request.Length > sizeof(int) && request.Length >= BitConverter.ToInt32(request);

    public override bool ExpectsAnswer(ReadOnlySpan<byte> request) => _protocol.Read(request, []) is not [.., { IsOneWay: true }];

    public override int? EndOfAnswer(ReadOnlySpan<byte> request, ReadOnlySpan<byte> answer) => IsComplete(answer) ? answer.Length : null;

    public override ObservedCall? Describe(ReadOnlySpan<byte> request, ReadOnlySpan<byte> answer)
    {
        if (_protocol.Read(request, answer) is not [{ IsRoutine: false } command, ..] messages)
        {
            return null;
        }

        string name = command.Command is "" ? command.Text : MessageText.Line($"{command.Command} {command.Collection}");
        return Combine([name], messages, [0]) with
        {
            Writes = command.Command is "insert" or "update" or "delete" or "findAndModify" or "bulkWrite" or "commitTransaction",
            Accesses = command.Collection is "" ? [] : AccessesOf(command, CommandOf(request)!),
            Faults = command.IsOneWay
                ? CallFault.With(CallPart.Request, CallAction.Lose, CallAction.Hold)
                : CallFault.OfRoundTrip(canBeRefused: false),
        };
    }

    public override void OnAnswered(ReadOnlySpan<byte> request, ReadOnlySpan<byte> answer)
    {
        if (IsCompressed(request))
        {
            Obstacle = CallGaps.Compressed;
        }
    }

    public override byte[] Refuse(ReadOnlySpan<byte> request, ReadOnlySpan<byte> answer) => throw new UnreachableException();

    private static BsonElement? CommandOf(ReadOnlySpan<byte> request)
    {
        var reader = new ByteReader(request);
        return MongoMessage.Read(ref reader).Document;
    }

    private static DataAccess[] AccessesOf(ProtocolMessage message, BsonElement command)
    {
        DataAccessKind[] kinds = message.Command switch
        {
            "find" or "count" or "distinct" => [DataAccessKind.Read],
            "aggregate" when !Descendants(command).Any(UsesOtherCollection) => [DataAccessKind.Read],
            "insert" => [DataAccessKind.Append],
            "update" or "delete" => [DataAccessKind.Other],
            "findAndModify" => [DataAccessKind.Read, DataAccessKind.Other],
            _ => [],
        };
        string[] filter =
        [
            .. Descendants(command).Where(static one => one.Name is "filter" or "query" or "q" or "$match").SelectMany(Descendants)
                .Where(static one => one.Children is [] or [{ Name: "$eq" }]).Select(static one => one.Name).Distinct(),
        ];
        return Array.ConvertAll(kinds, kind => new DataAccess(message.Collection, kind) { Filter = filter });
    }

    private static bool UsesOtherCollection(BsonElement stage) =>
        stage.Name is "$lookup" or "$graphLookup" or "$unionWith" or "$out" or "$merge";

    private static IEnumerable<BsonElement> Descendants(BsonElement element) =>
        element.Children.SelectMany(static child => Descendants(child).Prepend(child));

    private static bool IsCompressed(ReadOnlySpan<byte> request) =>
        request.Length >= OperationOffset + sizeof(int) && BitConverter.ToInt32(request[OperationOffset..]) == Compressed;
}
