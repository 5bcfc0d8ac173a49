using System.Text;
using SimGraph.Replication.Fanout.Wire;
using SimGraph.Replication.StateMachine;
using SimGraph.Simulation.Messaging;
using SimGraph.Simulation.Trace.Messages;
using static System.FormattableString;

namespace SimGraph.Properties.Tracing;

/// <summary>Decodes what members, read replicas and forwarding clients exchange over simulated message sockets.</summary>
internal sealed class FanoutProtocol : IProtocol
{
    public string Name => "SimGraph fan-out";

    public IReadOnlyList<ProtocolMessage>? Read(ReadOnlySpan<byte> client, ReadOnlySpan<byte> server) =>
        Read(client, isFromClient: true) is { } sent ? [.. sent, .. Read(server, isFromClient: false) ?? []] : null;

    private static IEnumerable<ProtocolMessage>? Read(ReadOnlySpan<byte> bytes, bool isFromClient) =>
        MessageStream.Split(bytes)?.Select(item => Describe(isFromClient, item));

    private static ProtocolMessage Describe(bool isFromClient, (int End, MessageItemKind Kind, byte[] LastFrame) item)
    {
        var message = new ProtocolMessage(isFromClient, item.End, string.Empty);
        if (item.Kind != MessageItemKind.Message)
        {
            string action = item.Kind == MessageItemKind.Subscribe ? "subscribe to" : "unsubscribe from";
            return message with { Text = $"{action} '{Encoding.UTF8.GetString(item.LastFrame)}'", IsRoutine = true };
        }

        try
        {
            FanoutKind kind = FanoutReader.KindOf(item.LastFrame);
            return message with
            {
                Text = Describe(kind, item.LastFrame),
                IsAnswer = kind is FanoutKind.Standing or FanoutKind.Entries or FanoutKind.StateChunk or FanoutKind.Refusal
                    or FanoutKind.ForwardReply,
                IsRoutine = kind is FanoutKind.Beat or FanoutKind.Report or FanoutKind.Standing,
            };
        }
        catch (FormatException exception)
        {
            return message with { Text = $"malformed: {exception.Message}", IsError = true };
        }
    }

    private static string Describe(FanoutKind kind, byte[] payload) => kind switch
    {
        FanoutKind.Entry when EntryMessage.Decode(payload).Entry is var entry =>
            $"publish {RaftText.Of([entry])}: {RaftText.ContentOf(entry)}",
        FanoutKind.Beat => $"beat, applied up to {RaftText.Of(BeatMessage.Decode(payload).Last)}",
        FanoutKind.Report => $"report, applied up to {RaftText.Of(ReportMessage.Decode(payload).Applied)}",
        FanoutKind.Standing when StandingMessage.Decode(payload) is var standing =>
            Invariant($"standing {standing.Health}, the newest is entry {standing.LastIndex}"),
        FanoutKind.CatchUp => Invariant($"catch up from entry {CatchUpRequest.Decode(payload).FromIndex}"),
        FanoutKind.Entries => RaftText.Of(EntriesMessage.Decode(payload).Entries),
        FanoutKind.StateChunk when StateChunkMessage.Decode(payload) is var chunk =>
            Invariant($"chunk {chunk.Number} of the state at {RaftText.Of(chunk.Position)}{(chunk.IsLast ? ", the last" : string.Empty)}"),
        FanoutKind.NextChunk => Invariant($"send chunk {NextChunkRequest.Decode(payload).Number}"),
        FanoutKind.Refusal => $"catch-up refused: {RefusalMessage.Decode(payload).Reason}",
        FanoutKind.Forward when ForwardRequest.Decode(payload) is var forward =>
            Invariant($"forward ticket {forward.Ticket}: {GraphText.Of(ClientCommand.Decode(forward.Command))}"),
        FanoutKind.ForwardReply when ForwardReply.Decode(payload) is var reply => Invariant($"ticket {reply.Ticket}: {Describe(reply)}"),
        _ => throw new FormatException("unknown kind of message"),
    };

    private static string Describe(ForwardReply reply) => reply.Status == ForwardStatus.Done
        ? GraphText.Of(ClientResult.Decode(reply.Body.Span))
        : $"{reply.Status}, {Encoding.UTF8.GetString(reply.Body.Span)}";
}
