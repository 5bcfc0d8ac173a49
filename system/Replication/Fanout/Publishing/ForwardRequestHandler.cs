// Proposes commands on behalf of clients that cannot reach the leader themselves. Each worker calls the cluster like any client, with the
// sender's own session and request number inside the command. So a command that is forwarded again, here or at another member, is applied
// once. A duplicate of a ticket in progress is ignored.

using System.Text;
using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Client;
using SimGraph.Replication.Fanout.Wire;
using SimGraph.Replication.StateMachine;
using SimGraph.Replication.Wire;
using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Messaging;
using SimGraph.Runtime.Probes;
using SimGraph.Runtime.Time;
using SimGraph.Storage.Log;

namespace SimGraph.Replication.Fanout.Publishing;

/// <summary>Receives forwarded commands from a PULL socket and submits them to the leader.</summary>
internal sealed class ForwardRequestHandler(
    IPlatform platform, PublisherOptions options, Func<ClusterUid> cluster, IMessageSocket pull, Mailbox<Message> replies,
    FanoutCounters counters)
{
    private readonly object _gate = new();
    private readonly AsyncLock _turn = new();
    private readonly HashSet<(string ReplyTo, ulong Ticket)> _inProgress = [];
    private readonly Mailbox<ForwardRequest> _waiting = new(options.ForwardsMax);

    /// <summary>Receives commands from the socket. Blocks when too many are queued, which applies backpressure to the senders.</summary>
    public async Task ReceiveAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            Message message = await pull.ReceiveAsync(cancellationToken);

            // A member that does not know its cluster yet can neither check a session nor name its cluster; the client tries again.
            if (Read(message) is { } request && (cluster().IsKnown || !HistoryFrame.IsWantedBy(request.Ticket)))
            {
                StopObserver.Current?.Accepts(request.ReplyTo, request.Ticket, FanoutKind.Forward, cancellationToken);
                if (Begin(request))
                {
                    await _waiting.PostAsync(request, cancellationToken);
                }
            }
        }
    }

    /// <summary>Submits commands to the leader, one at a time. Several workers may run concurrently.</summary>
    public async Task WorkAsync(CancellationToken cancellationToken)
    {
        var caller = new ClusterCaller(platform, options.Cluster with { OwnCluster = cluster });
        try
        {
            while (true)
            {
                ForwardRequest request = await TakeAsync(cancellationToken);
                using IDisposable? owed =
                    StopObserver.Current?.Handles(request.ReplyTo, request.Ticket, FanoutKind.Forward, cancellationToken);
                (ForwardReply reply, ulong index) = await SubmitAsync(caller, request, cancellationToken);
                lock (_gate)
                {
                    _inProgress.Remove((request.ReplyTo, request.Ticket));
                }

                var history = new HistoryPosition(cluster(), new LogPosition(index, Term: 0));
                await replies.PostAsync(
                    HistoryFrame.Answer(Encoding.UTF8.GetBytes(request.ReplyTo), request.Ticket, history, reply.Encode()),
                    cancellationToken);
                StopObserver.Current?.Answers(request.ReplyTo, request.Ticket);
            }
        }
        finally
        {
            await caller.CloseAsync();
        }
    }

    private async Task<ForwardRequest> TakeAsync(CancellationToken cancellationToken)
    {
        // The mailbox has one waiting reader at a time.
        using AsyncLock.Holder turn = await _turn.EnterAsync(cancellationToken);
        while (true)
        {
            if (_waiting.TryReceive(out ForwardRequest request))
            {
                return request;
            }

            await _waiting.WaitToReceiveAsync(cancellationToken);
        }
    }

    private ForwardRequest? Read(Message message)
    {
        try
        {
            return message.Count == 1 && FanoutReader.KindOf(message[0].Span) == FanoutKind.Forward
                ? ForwardRequest.Decode(message[0])
                : throw new ProtocolException("not a forward");
        }
        catch (ProtocolException)
        {
            counters.Malformed();
            return null;
        }
    }

    private bool Begin(ForwardRequest request)
    {
        bool isNew;
        lock (_gate)
        {
            isNew = _inProgress.Add((request.ReplyTo, request.Ticket));
        }

        if (!isNew)
        {
            platform.Probes.Reachable("fanout.duplicate-forward-refused");
        }

        return isNew;
    }

    private static bool IsSessionGone(ReadOnlySpan<byte> result) =>
        result is [(byte)ClientResultStatus.SessionExpired or (byte)ClientResultStatus.StaleRequest, ..];

    private async Task<(ForwardReply Reply, ulong Index)> SubmitAsync(
        ClusterCaller caller, ForwardRequest request, CancellationToken cancellationToken)
    {
        // Sessions and elements are named by log indexes, so here the same ids may name those of other clients.
        if (request.SenderTag is { } tag && tag != ClusterTag.Of(cluster()))
        {
            const string Reason = "this member belongs to another cluster than the one that has served this client; "
                + "if the cluster was created again, discard the ids that you have kept, and create a new client";
            return (new ForwardReply(request.Ticket, ForwardStatus.Refused, Encoding.UTF8.GetBytes(Reason)), 0);
        }

        // The sender does not see the attempts made here. After an unanswered one, the reply must not claim that nothing was applied.
        var attempts = new Attempts(platform.Clock.Elapsed()) { NeedsIndex = true };
        try
        {
            ClientResponse response = await caller.CallAsync(RequestKind.Command, request.Command, attempts, cancellationToken);
            return attempts.MayBeApplied && IsSessionGone(response.Body.Span)
                ? (new ForwardReply(request.Ticket, ForwardStatus.Unknown, "the write was sent, then its session ended"u8.ToArray()), 0)
                : (new ForwardReply(request.Ticket, ForwardStatus.Done, response.Body), response.Index);
        }
        catch (RequestRefusedException exception)
        {
            ForwardStatus status = attempts.MayBeApplied ? ForwardStatus.Unknown : ForwardStatus.Refused;
            return (new ForwardReply(request.Ticket, status, Encoding.UTF8.GetBytes(exception.Message)), 0);
        }
        catch (TimeoutException exception)
        {
            return (new ForwardReply(request.Ticket, ForwardStatus.Unknown, Encoding.UTF8.GetBytes(exception.Message)), 0);
        }
    }
}
