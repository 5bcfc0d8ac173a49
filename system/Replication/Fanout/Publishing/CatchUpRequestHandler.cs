// Serves replicas that lack entries: from the log, or with the entire state if the log is compacted. One task serves one request at a time,
// so transfers need no synchronization. A transfer advances only when its next chunk is requested, so a dropped chunk is requested again
// and never skipped.

using SimGraph.Replication.Fanout.Wire;
using SimGraph.Replication.Node;
using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Messaging;
using SimGraph.Runtime.Probes;
using SimGraph.Runtime.Time;
using SimGraph.Storage.Log;

namespace SimGraph.Replication.Fanout.Publishing;

/// <summary>Serves catch-ups. Requests may be added by any task.</summary>
internal sealed class CatchUpRequestHandler(
    IPlatform platform, PublisherOptions options, ReplicaNode node, PublishFeed feed, Mailbox<Message> replies)
{
    // The backlog outlasts a transfer by this many beats, in which the replica installs the state and learns what it still lacks.
    private const int BacklogBeats = 10;

    private readonly Mailbox<CatchUpJob> _jobs = new(options.RequestsMax);
    private readonly List<StateTransfer> _transfers = [];
    private TimeSpan _backlogNeededUntil;

    /// <summary>Adds a request. False when there are too many.</summary>
    public bool TryAdd(CatchUpJob job) => _jobs.TryPost(job);

    /// <summary>Schedules the cleanup of idle transfers.</summary>
    public void Watch() => _jobs.TryPost(default);

    /// <summary>Serves requests until cancelled, then releases every frozen state.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        try
        {
            while (await _jobs.WaitToReceiveAsync(cancellationToken))
            {
                while (_jobs.TryReceive(out CatchUpJob job))
                {
                    using IDisposable? owed = job.Replica.IsEmpty ? null
                        : StopObserver.Current?.Handles(this, job.Request, FanoutKind.CatchUp, cancellationToken);
                    await ServeAsync(job, cancellationToken);
                }
            }
        }
        finally
        {
            feed.Backlog.End();
            foreach (StateTransfer transfer in _transfers)
            {
                await transfer.DisposeAsync();
            }

            _transfers.Clear();
        }
    }

    private async Task ServeAsync(CatchUpJob job, CancellationToken cancellationToken)
    {
        if (job.Replica.IsEmpty)
        {
            await EndIdleAsync();
        }
        else if (job.FromIndex > 0)
        {
            await EndAsync(FindTransfer(job.Replica));
            await CatchUpAsync(job, cancellationToken);
        }
        else if (FindTransfer(job.Replica) is { } transfer && transfer.Request == job.Request)
        {
            await SendChunkAsync(job, transfer, cancellationToken);
        }
        else
        {
            await RefuseAsync(job, RefusalReason.NoTransfer, cancellationToken);
        }
    }

    private async Task CatchUpAsync(CatchUpJob job, CancellationToken cancellationToken)
    {
        int bytesMax = Math.Min(options.CatchUpBytes, job.BytesMax);
        HistoryPosition before = feed.Backlog.Before(job.FromIndex);
        if (MayContinue(job, before) && feed.Backlog.Read(job.FromIndex, bytesMax) is [_, ..] kept)
        {
            KeepBacklog();
            await SendEntriesAsync(job, before, kept, cancellationToken);
            return;
        }

        // The inspection may freeze a state, and the backlog must not miss the entry after it. Otherwise the next beat ends the backlog.
        feed.Backlog.Begin();

        // A complete transfer remains only in case its last chunk is lost. If it kept its place, other replicas would wait until it
        // has been idle for long enough.
        bool isFull = _transfers.Count >= options.TransfersMax;
        StateTransfer? replaced = isFull ? _transfers.Find(static transfer => transfer.IsComplete) : null;
        bool checksHistory = HistoryFrame.IsWantedBy(job.Request);
        ulong copyEnd = job.FromIndex - 1;
        var inspection = new CatchUpInspection(job.FromIndex, bytesMax, mayFreeze: !isFull || replaced is not null)
        {
            Cluster = checksHistory ? node.Cluster : null,
            NeedsState = checksHistory && copyEnd > 0 && feed.Recall(copyEnd).Index > copyEnd,
        };
        CatchUpResult result =
            await node.InspectAsync(inspection, cancellationToken) ? await inspection.WaitAsync(cancellationToken) : default;
        if (result.Entries is { } entries)
        {
            platform.Probes.Reachable("fanout.catch-up-by-entries");
            await SendEntriesAsync(job, feed.Recall(copyEnd), entries, cancellationToken);
        }
        else if (result.State is { } state)
        {
            platform.Probes.Reachable("fanout.catch-up-by-state");
            var transfer = new StateTransfer(job.Replica, job.Request, state, Math.Min(options.ChunkBytes, job.BytesMax));
            _transfers.Add(transfer);
            await EndAsync(replaced);
            await SendChunkAsync(job, transfer, cancellationToken);
        }
        else
        {
            // A node that has stopped gives no reason. "Busy" would tell the replica that the entry has been discarded.
            await RefuseAsync(job, result.Reason == RefusalReason.None ? RefusalReason.NothingNewer : result.Reason, cancellationToken);
        }
    }

    /// <summary>Whether the replica can check that entries continue its copy, or does not ask for that.</summary>
    private static bool MayContinue(CatchUpJob job, HistoryPosition before) =>
        !HistoryFrame.IsWantedBy(job.Request) || job.FromIndex == 1 || (before.Index == job.FromIndex - 1 && before.Digest is not null);

    /// <summary>Sends entries together with the state that they follow. If that was forgotten meanwhile, the replica asks again.</summary>
    private Task SendEntriesAsync(
        CatchUpJob job, HistoryPosition before, IReadOnlyList<LogEntry> entries, CancellationToken cancellationToken) =>
        MayContinue(job, before)
            ? ReplyAsync(job, before, new EntriesMessage(job.Request, entries).Encode(), cancellationToken)
            : RefuseAsync(job, RefusalReason.Busy, cancellationToken);

    private async Task SendChunkAsync(CatchUpJob job, StateTransfer transfer, CancellationToken cancellationToken)
    {
        transfer.AskedAt = platform.Clock.Elapsed();
        KeepBacklog();
        byte[]? chunk;
        try
        {
            chunk = await transfer.ReadAsync(job.Chunk, cancellationToken);
            platform.Probes.Reachable("fanout.state-send.step");
        }
        catch (Exception exception) when (DeviceFailure.Is(exception))
        {
            // The read replica retries. If the disk stays broken, the node's own loop fails on it.
            chunk = null;
            await EndAsync(transfer);
        }

        if (chunk is null)
        {
            await RefuseAsync(job, RefusalReason.NoTransfer, cancellationToken);
        }
        else
        {
            await ReplyAsync(job, new HistoryPosition(Cluster: null, feed.Last), chunk, cancellationToken);
        }
    }

    private Task RefuseAsync(CatchUpJob job, RefusalReason reason, CancellationToken cancellationToken) =>
        AnswerAsync(job, new Message(job.Replica, new RefusalMessage(job.Request, reason).Encode()), cancellationToken);

    private Task ReplyAsync(CatchUpJob job, HistoryPosition history, byte[] payload, CancellationToken cancellationToken) => AnswerAsync(
        job, HistoryFrame.Answer(job.Replica, job.Request, history with { Cluster = node.Cluster }, payload), cancellationToken);

    private async Task AnswerAsync(CatchUpJob job, Message answer, CancellationToken cancellationToken)
    {
        await replies.PostAsync(answer, cancellationToken);
        StopObserver.Current?.Answers(this, job.Request);
    }

    private StateTransfer? FindTransfer(ReadOnlyMemory<byte> replica)
    {
        foreach (StateTransfer transfer in _transfers)
        {
            if (transfer.IsFor(replica.Span))
            {
                return transfer;
            }
        }

        return null;
    }

    private void KeepBacklog() =>
        _backlogNeededUntil = platform.Clock.Elapsed() + options.TransferIdleLimit + (BacklogBeats * options.BeatInterval);

    private async Task EndIdleAsync()
    {
        if (platform.Clock.Elapsed() > _backlogNeededUntil)
        {
            feed.Backlog.End();
        }

        TimeSpan oldest = platform.Clock.Elapsed() - options.TransferIdleLimit;
        for (int i = _transfers.Count - 1; i >= 0; i--)
        {
            if (_transfers[i].AskedAt < oldest)
            {
                platform.Probes.Reachable("fanout.transfer-given-up");
                await EndAsync(_transfers[i]);
            }
        }
    }

    private async Task EndAsync(StateTransfer? transfer)
    {
        if (transfer is not null)
        {
            _transfers.Remove(transfer);
            await transfer.DisposeAsync();
        }
    }
}
