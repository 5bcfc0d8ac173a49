using SimGraph.Replication.Fanout.Wire;
using SimGraph.Storage.Log;

namespace SimGraph.Replication.Fanout.Following;

/// <content>Passes everything that a member sends through the <see cref="HistoryCheck"/>.</content>
internal sealed partial class FollowLoop
{
    private readonly HistoryCheck _history = new(store.Machine);
    private ulong _firstEntryRequest;
    private FanoutSource? _refused;
    private TimeSpan? _behindSince;
    private int _membersBehind;

    /// <summary>Returns whether a publication may be used.</summary>
    private bool CheckPublication(int publisher, LogPosition position)
    {
        _lastPublicationAt = Now;
        if (options.BindAddress is not null)
        {
            // Any number of members publish here, so a publication says nothing about the one that answers.
            return _history.Trusts(publisher);
        }

        if (_history.IsRestart(publisher, position.Index))
        {
            ForgetSource();
        }

        _history.Published(publisher, position);
        return publisher != ClusterTag.Unknown;
    }

    /// <summary>Returns whether an answer may be used.</summary>
    private async Task<bool> CheckAnswerAsync(FollowInput input, CancellationToken cancellationToken)
    {
        FanoutKind kind = FanoutReader.KindOf(input.Payload.Span);
        if (_history.NeedsFirstEntry && await TakeFirstEntryAsync(kind, input.Payload, cancellationToken))
        {
            return false;
        }

        if (kind == FanoutKind.Refusal)
        {
            return true;
        }

        if (_history.Answered(input.History.IsEmpty ? null : HistoryFrame.Decode(input.History.Span)))
        {
            _obstacles = 0;
            _refused = _link!.Source == _refused ? null : _refused;
            published.ShowFollowed(_history.IsConfirmed);
            return !await LeaveIfBehindAsync(cancellationToken);
        }

        if (_call.Number != _firstEntryRequest)
        {
            // The answer to the outstanding request could not be used either.
            _call.End();
            await AbandonReceiptAsync();
        }

        return false;
    }

    /// <summary>
    /// A member of a cluster that was rolled back looks like one that lags, until its log is as long as the copy. But a member that lags
    /// soon catches up if it has a leader. If none does, the copy is not served until a member confirms it.
    /// </summary>
    /// <returns>Whether the replica has left the member.</returns>
    private async Task<bool> LeaveIfBehindAsync(CancellationToken cancellationToken)
    {
        _membersBehind = _history.IsConfirmed ? 0 : _membersBehind;
        _behindSince = _history.IsBehind ? _behindSince ?? Now : null;
        if (_behindSince is not { } since || Now - since < options.SilenceLimit)
        {
            return false;
        }

        platform.Probes.Reachable("fanout.source-behind");
        FeedLink link = _link!;
        if (++_membersBehind >= options.Sources.Length)
        {
            await TakeConflictAsync(link, $"it has a leader, but does not reach entry {Machine.Applied}", cancellationToken);
            return true;
        }

        _link = null;
        await link.CloseAsync();
        await FollowNextAsync(keepsHealth: true, cancellationToken);
        return true;
    }

    /// <summary>Returns whether the payload was an older member's final answer to the request for its first entry.</summary>
    private async Task<bool> TakeFirstEntryAsync(FanoutKind kind, ReadOnlyMemory<byte> payload, CancellationToken cancellationToken)
    {
        if (kind == FanoutKind.Entries && EntriesMessage.Decode(payload) is var answer && answer.Request == _firstEntryRequest)
        {
            _history.Require(answer.Entries[0]);
        }
        else if (kind == FanoutKind.StateChunk && StateChunkMessage.Decode(payload) is var chunk && chunk.Request == _firstEntryRequest)
        {
            _history.Require(chunk);

            // Any catch-up ends the transfer, which would otherwise keep other replicas waiting.
            await _link!.SendAsync(new CatchUpRequest(_firstEntryRequest, long.MaxValue, 1).Encode(), cancellationToken);
        }
        else if (kind != FanoutKind.Refusal
            || RefusalMessage.Decode(payload.Span) != new RefusalMessage(_firstEntryRequest, RefusalReason.Busy))
        {
            // "Busy" is final too: the member has discarded the entry, and has no room for another transfer.
            return false;
        }

        if (kind != FanoutKind.Entries && _link!.Source == _refused)
        {
            throw new HistoryConflictException("it was refused before, and has since discarded the entry that names its cluster");
        }

        _history.FirstEntryChecked();
        _call.Reset();
        await ReportAsync(cancellationToken);
        return true;
    }
}
