// The ROUTER of a publisher: one task receives the replicas' messages, and another sends all responses. Reports are answered at once, from
// memory. Slower work goes to the catch-up request handler, so that a replica that needs the entire state never delays the health reports
// of the others.

using System.Text;
using SimGraph.Replication.Fanout.Health;
using SimGraph.Replication.Fanout.Wire;
using SimGraph.Replication.Node;
using SimGraph.Replication.Wire;
using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Messaging;
using SimGraph.Runtime.Probes;
using SimGraph.Runtime.Time;

namespace SimGraph.Replication.Fanout.Publishing;

/// <summary>Receives reports and requests, sends answers.</summary>
internal sealed class ControlRequestHandler(
    IPlatform platform, IMessageSocket router, ReplicaNode node, PublishFeed feed, HealthMonitor monitor, CatchUpRequestHandler catchUps,
    Mailbox<Message> replies, FanoutCounters counters)
{
    // NetMQ keeps the last message of each connection in memory until it sends the next, so a filler follows a larger one.
    private const int KeptBytesMax = 32 * 1024;

    // No request has the number 0, so every replica ignores it.
    private static readonly byte[] Filler = new RefusalMessage(0, RefusalReason.NoTransfer).Encode();
    private static readonly byte[] ReplicaPrefix = "r/"u8.ToArray();

    public async Task ReceiveAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            Message message = await router.ReceiveAsync(cancellationToken);
            try
            {
                Receive(message);
            }
            catch (ProtocolException)
            {
                counters.Malformed();
            }
        }
    }

    /// <summary>Sends the answers of all request handlers.</summary>
    public async Task SendAsync(CancellationToken cancellationToken)
    {
        while (await replies.WaitToReceiveAsync(cancellationToken))
        {
            while (replies.TryReceive(out Message reply))
            {
                if (await router.SendAsync(reply, cancellationToken) != SendOutcome.Queued)
                {
                    // The requester will retry.
                    platform.Probes.Reachable("fanout.reply-dropped");
                    counters.ReplyDropped();
                }
                else if (reply.Length > KeptBytesMax)
                {
                    await router.SendAsync(new Message(reply[0], Filler), cancellationToken);
                }
            }
        }
    }

    private void Receive(Message message)
    {
        if (message.Count != 2 || !message[0].Span.StartsWith(ReplicaPrefix))
        {
            throw new ProtocolException("not from a read replica");
        }

        ReadOnlyMemory<byte> payload = message[1];
        switch (FanoutReader.KindOf(payload.Span))
        {
            case FanoutKind.Report:
                Answer(message[0], ReportMessage.Decode(payload.Span));
                break;
            case FanoutKind.CatchUp:
                var wanted = CatchUpRequest.Decode(payload.Span);
                Add(new CatchUpJob(message[0], wanted.Request, wanted.FromIndex, Chunk: 0, BytesMaxOf(wanted)));
                break;
            case FanoutKind.NextChunk:
                var next = NextChunkRequest.Decode(payload.Span);
                Add(new CatchUpJob(message[0], next.Request, FromIndex: 0, next.Number, BytesMax: 0));
                break;
            default:
                throw new ProtocolException("not for a publisher");
        }
    }

    private static int BytesMaxOf(CatchUpRequest wanted) => wanted.BytesMax is 0 or > int.MaxValue ? int.MaxValue : (int)wanted.BytesMax;

    private void Answer(ReadOnlyMemory<byte> replica, ReportMessage report)
    {
        string name = Encoding.UTF8.GetString(replica.Span[ReplicaPrefix.Length..]);
        if (name.Length == 0)
        {
            throw new ProtocolException("a replica without a name");
        }

        if (MustWait(report.Number))
        {
            return;
        }

        using IDisposable? owed = StopObserver.Current?.Handles(this, report.Number, FanoutKind.Report, CancellationToken.None);
        ulong last = feed.Last.Index;
        TimeSpan now = platform.Clock.Elapsed();
        monitor.Published(last, now);
        (ReplicaHealth before, ReplicaStanding after) = monitor.RecordReport(name, report.Applied.Index, now);
        platform.Probes.Sometimes(
            before == ReplicaHealth.Unhealthy && after.Health != ReplicaHealth.Unhealthy, "fanout.unhealthy-replica-back");
        platform.Probes.Always(after.IndexesBehind <= last, "fanout.lag-within-log");
        platform.Probes.Always(after.Health != ReplicaHealth.Unhealthy, "fanout.heard-just-now-is-not-unhealthy");
        HistoryPosition history = feed.Recall(report.Applied.Index) with { Cluster = node.Cluster };
        replies.TryPost(
            HistoryFrame.Answer(replica, report.Number, history, new StandingMessage(report.Number, last, after.Health).Encode()));
        StopObserver.Current?.Answers(this, report.Number);

        // The beats go on whatever happens to the node, so the replica cannot tell a stuck member from an idle cluster.
        if (node.Status.IsStuck)
        {
            replies.TryPost(new Message(replica, RefusalMessage.NoLeader.Encode()));
        }
    }

    // A member that does not know its cluster yet cannot tell a replica whose history it offers.
    private bool MustWait(ulong request) => HistoryFrame.IsWantedBy(request) && !node.Cluster.IsKnown;

    private void Add(CatchUpJob job)
    {
        if (MustWait(job.Request) || !catchUps.TryAdd(job))
        {
            replies.TryPost(new Message(job.Replica, new RefusalMessage(job.Request, RefusalReason.Busy).Encode()));
        }
    }
}
