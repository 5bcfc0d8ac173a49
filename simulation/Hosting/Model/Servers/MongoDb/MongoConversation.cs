using System.Diagnostics;
using SimGraph.Hosting.Requests.Calls;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Hosting.Model.Servers.MongoDb;

/// <summary>A connection to MongoDB. Its calls are never refused.</summary>
internal sealed class MongoConversation : Conversation
{
    private const int OperationOffset = 12, Compressed = 2012;

    private readonly MongoProtocol _protocol = new();

    public static CallProtocol Traits { get; } = new("MongoDB", ServerRole.Database);

    public override CallProtocol Protocol => Traits;

    public override bool Recognizes(ReadOnlySpan<byte> first) => _protocol.Read(first, []) is not null;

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

    private static bool IsCompressed(ReadOnlySpan<byte> request) =>
        request.Length >= OperationOffset + sizeof(int) && BitConverter.ToInt32(request[OperationOffset..]) == Compressed;
}
