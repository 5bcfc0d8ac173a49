// The single task that owns a read replica's state. Entries are numbered: the next one is applied, a duplicate is skipped, and a later one
// reveals a gap. The loop requests the missing entries and buffers later ones, within limits. It never skips an entry that it cannot apply,
// so the reported applied index always describes the state.
//
// Both sockets must show traffic. A SUB only receives, so if its peer vanishes it would stay silent forever, even while the DEALER is
// healthy; beats make that visible. When either socket is silent, the replica follows the next member. The timers restart with each link,
// so earlier silence never ends a new link (no flapping). A SUB that binds relies on its publishers, which detect failures through their
// own beats and reconnect.
//
// The replica exchanges nothing with a member until that member has published under this cluster's name, and applies nothing that
// its HistoryCheck has not accepted.
//
// Fault model: any failure of the tree, or any broken invariant, stops the replica. Invalid input only increments a counter.

using Microsoft.Extensions.Logging;
using SimGraph.Replication.Fanout.Health;
using SimGraph.Replication.Fanout.Wire;
using SimGraph.Replication.StateMachine;
using SimGraph.Replication.Wire;
using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Storage.Graph;
using SimGraph.Storage.Log;

namespace SimGraph.Replication.Fanout.Following;

/// <summary>The event loop of a read replica.</summary>
internal sealed partial class FollowLoop(
    IPlatform platform, ReadReplicaOptions options, FollowStore store, Mailbox<FollowInput> inbox, TaskScope scope,
    PublishedFollowStatus published,
    ILogger logger)
{
    // Retries of a chunk before the entire state is requested again.
    private const int ChunkRepetitionsMax = 3;

    private readonly PendingEntries _pending = new(options.PendingEntriesMax, options.PendingBytesMax);
    private readonly CatchUpCall _call = new(options.RequestLimit, options.CatchUpBytes);
    private readonly FanoutCounters _counters = published.Counters;
    private FeedLink? _link;
    private StateReceipt? _receipt;
    private int _links;
    private readonly int _firstSource = platform.Random.Get("fanout.source").Next(options.Sources.Length);
    private ulong _known;
    private ulong _standing;
    private ulong _reports = HistoryFrame.Wanted;
    private TimeSpan _lastPublicationAt;
    private TimeSpan _lastAnswerAt;
    private TimeSpan _reportedAt;

    private ReplicatedStateMachine Machine => store.Machine;

    private TimeSpan Now => platform.Clock.Elapsed();

    private TimeSpan Silence =>
        Now - (options.BindAddress is null && _lastPublicationAt < _lastAnswerAt ? _lastPublicationAt : _lastAnswerAt);

    /// <summary>Follows until the inbox is closed or the token is cancelled.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        try
        {
            await FollowNextAsync(cancellationToken);
            do
            {
                while (inbox.TryReceive(out FollowInput input))
                {
                    try
                    {
                        // An idle replica applies nothing, so nothing else reports that its tree has failed.
                        Machine.ThrowIfFailed();
                        await TakeAsync(input, cancellationToken);
                    }
                    finally
                    {
                        // This query has left the inbox, so nothing else would refuse it if the loop ends.
                        input.Query?.RefuseIfUnanswered();
                    }

                    published.Show(Machine, _known);
                }
            }
            while (await inbox.WaitToReceiveAsync(cancellationToken));
        }
        finally
        {
            await AbandonReceiptAsync();
            if (_link is { } link)
            {
                _link = null;
                await link.CloseAsync();
            }
        }
    }

    private async Task TakeAsync(FollowInput input, CancellationToken cancellationToken)
    {
        if (input.Query is { } query)
        {
            await AnswerAsync(query, cancellationToken);
        }
        else if (input.Obstacle is { } obstacle)
        {
            await TakeObstacleAsync(input.Link, obstacle, cancellationToken);
        }
        else if (input.Payload.IsEmpty)
        {
            await TickAsync(cancellationToken);
        }
        else if (input.Link == _links && _link is { } link)
        {
            try
            {
                await (input.IsControl ? TakeAnswerAsync(input, cancellationToken) : TakeEntryAsync(input, cancellationToken));
            }
            catch (ProtocolException)
            {
                platform.Probes.Reachable("fanout.malformed");
                _counters.Malformed();
            }
            catch (HistoryConflictException conflict)
            {
                await TakeConflictAsync(link, conflict.Message, cancellationToken);
            }
        }

        await CatchUpIfBehindAsync(cancellationToken);
    }

    private async Task AnswerAsync(ReplicaQuery query, CancellationToken cancellationToken)
    {
        ReadOnlyMemory<byte> answer = await Machine.AskAsync(query.Query, cancellationToken);
        query.Answer.TrySetResult(new ReplicaAnswer(GraphAnswer.Decode(answer.Span), Machine.Applied));
    }

    private async Task TakeEntryAsync(FollowInput input, CancellationToken cancellationToken)
    {
        ReadOnlyMemory<byte> payload = input.Payload;
        await TrustAsync(input.Link, cancellationToken);
        switch (FanoutReader.KindOf(payload.Span))
        {
            case FanoutKind.Entry:
                (int publisher, LogEntry entry) = EntryMessage.Decode(payload);
                if (CheckPublication(publisher, new LogPosition(entry.Index, entry.Term)))
                {
                    await AddAsync(entry, publisher, cancellationToken);
                    await ApplyPendingAsync(cancellationToken);
                }

                break;
            case FanoutKind.Beat:
                var beat = BeatMessage.Decode(payload.Span);
                Learn(CheckPublication(beat.Publisher, beat.Last) ? beat.Last.Index : 0);
                break;
            default:
                throw new ProtocolException("not for a subscriber");
        }
    }

    private async Task TakeAnswerAsync(FollowInput input, CancellationToken cancellationToken)
    {
        if (!_isTrusted)
        {
            return;
        }

        _lastAnswerAt = Now;
        if (!await CheckAnswerAsync(input, cancellationToken))
        {
            return;
        }

        ReadOnlyMemory<byte> payload = input.Payload;
        switch (FanoutReader.KindOf(payload.Span))
        {
            case FanoutKind.Standing:
                var standing = StandingMessage.Decode(payload.Span);
                published.ShowHealth(standing.Health);
                published.ShowLeader(isLacking: _hasHeardNoLeader);
                _hasHeardNoLeader = false;

                // Entries published by then may still be in flight on the SUB, so they count as a gap only if still missing at the next
                // report.
                Learn(_standing);
                _standing = standing.LastIndex;
                break;
            case FanoutKind.Entries:
                await TakeEntriesAsync(EntriesMessage.Decode(payload), cancellationToken);
                break;
            case FanoutKind.StateChunk:
                await TakeChunkAsync(StateChunkMessage.Decode(payload), cancellationToken);
                break;
            case FanoutKind.Refusal:
                var refusal = RefusalMessage.Decode(payload.Span);
                await (refusal == RefusalMessage.NoLeader ? TakeNoLeaderAsync(cancellationToken) : TakeRefusalAsync(refusal));
                break;
            default:
                throw new ProtocolException("not for a replica");
        }
    }

    private void Learn(ulong index) => _known = Math.Max(_known, index);

    /// <summary>Takes an entry from a publisher or, without one, from a checked answer.</summary>
    private async Task AddAsync(LogEntry entry, int? publisher, CancellationToken cancellationToken)
    {
        _history.Require(entry);
        Learn(entry.Index);
        if (entry.Index < store.Next)
        {
            platform.Probes.Reachable("fanout.repeated-entry-skipped");
            published.Repeated();
        }
        else if (entry.Index == store.Next && (publisher is null || _history.MayApply(publisher.Value, entry)))
        {
            await store.ApplyAsync(entry, cancellationToken);
        }
        else if (publisher is not null)
        {
            _pending.Add(publisher.Value, entry);
        }
    }

    private async Task ApplyPendingAsync(CancellationToken cancellationToken)
    {
        while (_pending.Take(store.Next) is (int publisher, { } entry) && _history.MayApply(publisher, entry))
        {
            await store.ApplyAsync(entry, cancellationToken);
        }
    }

    private async Task TakeEntriesAsync(EntriesMessage answer, CancellationToken cancellationToken)
    {
        ulong next = store.Next;
        foreach (LogEntry entry in answer.Entries)
        {
            await AddAsync(entry, publisher: null, cancellationToken);
        }

        await ApplyPendingAsync(cancellationToken);
        if (_call.IsWaiting && answer.Request == _call.Number)
        {
            _call.Progressed(Now);
            _call.End();
            await AbandonReceiptAsync();
        }
        else if (store.Next > next)
        {
            platform.Probes.Reachable("fanout.late-answer-counts");
            _call.CameLate(Now);
        }
    }

    private async Task TakeChunkAsync(StateChunkMessage chunk, CancellationToken cancellationToken)
    {
        if (!_call.IsWaiting || chunk.Request != _call.Number)
        {
            return;
        }

        Learn(chunk.Position.Index);
        if (_receipt is null && chunk.Number == 0 && chunk.Position.Index > Machine.AppliedIndex)
        {
            _receipt = new StateReceipt(chunk.Request, Machine.BeginReceive(chunk.Position, options.StateBytesMax));
        }

        if (_receipt is not { } receipt || !receipt.Expects(chunk))
        {
            // A duplicate chunk, or a state that is no longer needed.
            return;
        }

        try
        {
            _history.Require(chunk);
            _call.Progressed(Now);
            platform.Probes.Reachable("fanout.state-receive.step");
            if (!await receipt.AddAsync(chunk, cancellationToken))
            {
                await AskForChunkAsync(receipt, cancellationToken);
                return;
            }
        }
        catch (FormatException)
        {
            _counters.Malformed();
            _call.Failed();
            _call.End();
            await AbandonReceiptAsync();
            return;
        }

        _receipt = null;
        _call.End();
        if (await store.InstallAsync(receipt.Staged, cancellationToken))
        {
            platform.Probes.Reachable("fanout.state-installed");
        }

        await ApplyPendingAsync(cancellationToken);
    }

    private async Task TakeRefusalAsync(RefusalMessage refusal)
    {
        if (!_call.IsWaiting || refusal.Request != _call.Number)
        {
            return;
        }

        platform.Probes.Reachable("fanout.catch-up-refused");
        await AbandonReceiptAsync();
        _call.Refused(Now + (refusal.Reason == RefusalReason.NoTransfer ? TimeSpan.Zero : options.TickInterval));
    }

    private async Task CatchUpIfBehindAsync(CancellationToken cancellationToken)
    {
        bool lacksNothing = _known < store.Next && !_history.NeedsFirstEntry;
        if (lacksNothing || _call.IsWaiting || Now < _call.NotBefore || _link is null || !_isTrusted)
        {
            return;
        }

        if (_call.Failures >= options.FailuresMax)
        {
            await FollowNextAsync(cancellationToken);
            return;
        }

        if (_history.NeedsFirstEntry)
        {
            _firstEntryRequest = _call.Begin(Now);
            await _link.SendAsync(new CatchUpRequest(_firstEntryRequest, FromIndex: 1, BytesMax: 1).Encode(), cancellationToken);
            return;
        }

        platform.Probes.Reachable("fanout.gap-found");
        published.Gap();
        ulong request = _call.Begin(Now);
        await _link.SendAsync(new CatchUpRequest(request, store.Next, (uint)_call.BytesMax).Encode(), cancellationToken);
    }

    private async Task AskForChunkAsync(StateReceipt receipt, CancellationToken cancellationToken)
    {
        _call.AskAgain(Now);
        await _link!.SendAsync(new NextChunkRequest(receipt.Request, receipt.Next).Encode(), cancellationToken);
    }

    private async Task RepeatAsync(CancellationToken cancellationToken)
    {
        platform.Probes.Reachable("fanout.catch-up-repeated");
        _call.WasLate();
        if (_receipt is { } receipt && _call.Failures <= ChunkRepetitionsMax)
        {
            await AskForChunkAsync(receipt, cancellationToken);
            return;
        }

        _call.End();
        await AbandonReceiptAsync();
    }

    private async Task AbandonReceiptAsync()
    {
        if (_receipt is { } receipt)
        {
            _receipt = null;
            await receipt.Staged.AbandonAsync();
        }
    }
}
