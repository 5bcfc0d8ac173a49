using System.Buffers.Binary;
using SimGraph.Cluster.Consensus;
using SimGraph.Cluster.Discovery;
using SimGraph.Replication.Discovery;
using SimGraph.Replication.Wire;
using SimGraph.Simulation.Trace.Messages;
using static System.FormattableString;

namespace SimGraph.Properties.Tracing;

/// <summary>Decodes the frames of peers, clients, backups and discovery with the system's own codecs.</summary>
internal sealed class FrameProtocol : IProtocol
{
    public string Name => "SimGraph";

    public IReadOnlyList<ProtocolMessage>? Read(ReadOnlySpan<byte> client, ReadOnlySpan<byte> server)
    {
        if (LengthOfFrame(client) == 0)
        {
            return null;
        }

        var conversation = new Conversation();
        conversation.Read(client, start: 0, isFromClient: true);

        // Under TLS, the accepting side first confirms the certificate with one byte.
        conversation.Read(server, start: server is [1, ..] && LengthOfFrame(server) == 0 ? 1 : 0, isFromClient: false);
        return conversation.Messages;
    }

    /// <summary>Returns 0 unless the bytes begin with a complete frame whose checksum is correct.</summary>
    private static int LengthOfFrame(ReadOnlySpan<byte> bytes)
    {
        if (bytes.Length < FrameFormat.Overhead || BinaryPrimitives.ReadUInt32LittleEndian(bytes) > bytes.Length - FrameFormat.Overhead)
        {
            return 0;
        }

        int end = FrameFormat.HeaderLength + BinaryPrimitives.ReadInt32LittleEndian(bytes);
        return FrameFormat.Checksum(bytes[..end]) == BinaryPrimitives.ReadUInt32LittleEndian(bytes[end..])
            ? end + FrameFormat.TrailerLength
            : 0;
    }

    private sealed class Conversation
    {
        private readonly Dictionary<ulong, (int Position, ClientRequest Request)> _requests = [];

        // Handshakes, pings and discovery are answered in order.
        private readonly Queue<int> _questions = new();

        public List<ProtocolMessage> Messages { get; } = [];

        public void Read(ReadOnlySpan<byte> bytes, int start, bool isFromClient)
        {
            for (int length; (length = LengthOfFrame(bytes[start..])) > 0; start += length)
            {
                var kind = (FrameKind)bytes[start + FrameFormat.HeaderLength - 1];
                var frame = new ProtocolMessage(isFromClient, start + length, string.Empty);
                try
                {
                    Messages.Add(Describe(frame, kind, bytes.Slice(start + FrameFormat.HeaderLength, length - FrameFormat.Overhead)));
                }
                catch (FormatException exception)
                {
                    Messages.Add(frame with { Text = $"malformed {kind}: {exception.Message}", IsError = true });
                }
            }
        }

        private static ProtocolMessage Describe(ProtocolMessage frame, ConsensusMessage message) => frame with
        {
            Text = RaftText.Of(message),
            Detail = RaftText.ContentOf(message.Entries),
            IsAnswer = message.IsPromise && message.Kind != MessageKind.VoteRequest,
            IsRoutine = message.Kind is MessageKind.Heartbeat or MessageKind.HeartbeatResponse,
            Correlations = CorrelationsOf(message),
        };

        // Each member sends on a connection of its own. An append is accepted by its last entry, and refused by the one before its first.
        private static string[] CorrelationsOf(ConsensusMessage message) => message.Kind switch
        {
            MessageKind.PreVoteRequest or MessageKind.PreVoteResponse => ["pre-vote"],
            MessageKind.VoteRequest or MessageKind.VoteResponse => ["vote"],
            MessageKind.Heartbeat or MessageKind.HeartbeatResponse => [Invariant($"heartbeat {message.Stamp} {message.ReadContext}")],
            MessageKind.AppendRequest =>
                [Invariant($"up to {message.Previous.Index + (ulong)message.Entries.Count}"), Invariant($"after {message.Previous.Index}")],
            MessageKind.AppendResponse => [Invariant($"{(message.Rejected ? "after" : "up to")} {message.Previous.Index}")],
            MessageKind.InstallSnapshot => [Invariant($"up to {message.Snapshot.Index}")],
            _ => [],
        };

        private static string Describe(MemberRecord member) =>
            Invariant($"node {member.Node} at {member.Address}, epoch {member.Epoch}, revision {member.Revision}");

        private ProtocolMessage Describe(ProtocolMessage frame, FrameKind kind, ReadOnlySpan<byte> payload) => kind switch
        {
            FrameKind.Consensus => Describe(frame, ConsensusPayload.Decode(payload)),
            FrameKind.ClientRequest => Describe(frame, ClientRequest.Decode(payload)),
            FrameKind.ClientResponse => Describe(frame, ClientResponse.Decode(payload)),
            FrameKind.HandshakeRequest => Question(frame, $"handshake with cluster {HandshakeRequest.Decode(payload).ClusterId}"),
            FrameKind.HandshakeReply when HandshakeReply.Decode(payload) is var reply => Answer(
                frame, "handshake accepted", reply.Verdict == HandshakeVerdict.Accepted ? null : $"handshake refused: {reply.Reason}"),
            FrameKind.Token => frame with { Text = "token", IsRoutine = true },
            FrameKind.KeyChallenge => Question(frame, "challenge for the member key"),
            FrameKind.KeyProof when frame.IsFromClient => frame with { Text = "proof of the member key", IsRoutine = true },
            FrameKind.KeyProof => Answer(frame, "proof of the member key", refusal: null),
            FrameKind.Ping => Question(frame, "ping"),
            FrameKind.Pong => Answer(frame, "pong", refusal: null),
            FrameKind.DiscoveryRequest => Question(
                frame, DiscoveryRequest.Decode(payload).Announced is { } own ? $"discovery: announce {Describe(own)}" : "discovery: ask"),
            FrameKind.DiscoveryAnswer when DiscoveryAnswer.Decode(payload) is var answer => Answer(
                frame with { Detail = string.Join('\n', answer.Others.Select(Describe)) },
                answer.Own is { } own ? $"discovery: {Describe(own)}" : string.Empty,
                answer.Verdict == DiscoveryVerdict.Welcome ? null : $"discovery: {answer.Verdict}, {answer.Reason}"),
            FrameKind.SnapshotHeader => frame with { Text = $"snapshot at {RaftText.Of(SnapshotHeader.Decode(payload).Position)} begins" },
            FrameKind.SnapshotChunk => frame with { Text = Invariant($"snapshot chunk, {payload.Length} bytes"), IsRoutine = true },
            FrameKind.SnapshotEnd => frame with { Text = Invariant($"snapshot ends, {SnapshotEnd.Decode(payload).DataLength} bytes") },
            FrameKind.SnapshotResume =>
                frame with { Text = Invariant($"resume snapshot at byte {SnapshotResume.Decode(payload).DataLength}"), IsAnswer = true },
            _ => throw new ProtocolException("unknown kind of frame"),
        };

        private ProtocolMessage Describe(ProtocolMessage frame, ClientRequest request)
        {
            _requests[request.Id] = (Messages.Count, request);
            return frame with { Text = ClientText.Of(request) };
        }

        private ProtocolMessage Describe(ProtocolMessage frame, ClientResponse response)
        {
            bool isKnown = _requests.Remove(response.Id, out (int Position, ClientRequest Request) asked);
            return frame with
            {
                Text = ClientText.Of(response, isKnown ? asked.Request : null),
                IsAnswer = true,
                Request = isKnown ? asked.Position : -1,
                IsError = response.Status is not (ResponseStatus.Done or ResponseStatus.Accepted),
            };
        }

        private ProtocolMessage Question(ProtocolMessage frame, string text)
        {
            _questions.Enqueue(Messages.Count);
            return frame with { Text = text, IsRoutine = true };
        }

        private ProtocolMessage Answer(ProtocolMessage frame, string text, string? refusal) => frame with
        {
            Text = refusal ?? text,
            IsAnswer = true,
            Request = _questions.TryDequeue(out int position) ? position : -1,
            IsError = refusal is not null,
            IsRoutine = refusal is null,
        };
    }
}
