using SimGraph.Replication.Fanout.Wire;
using SimGraph.Runtime.Network;

namespace SimGraph.Replication.Fanout.Following;

/// <content>Chooses the member to follow, and switches to the next one.</content>
internal sealed partial class FollowLoop
{
    private static readonly TimeSpan PauseMax = TimeSpan.FromMinutes(1);

    private bool _isTrusted;
    private bool _hasHeardNoLeader;
    private int _obstacles;
    private TimeSpan _followAgainAt;
    private (int Link, ulong Known, TimeSpan Since) _withoutLeader;

    /// <summary>Called when a member has published under this cluster's name.</summary>
    private async Task TrustAsync(int link, CancellationToken cancellationToken)
    {
        if (_isTrusted || link != _links || _link is null)
        {
            return;
        }

        _isTrusted = true;
        _lastAnswerAt = Now;
        await ReportAsync(cancellationToken);
    }

    private async Task TakeObstacleAsync(int number, string obstacle, CancellationToken cancellationToken)
    {
        if (!_isTrusted && number == _links && _link is { } link)
        {
            await LeaveAsync(link, obstacle, cancellationToken);
        }
    }

    /// <summary>
    /// The replica keeps its copy. It cannot know which of the two clusters is the mistake, and the copy may be all that is left of one.
    /// </summary>
    private async Task TakeConflictAsync(FeedLink link, string evidence, CancellationToken cancellationToken)
    {
        platform.Probes.Reachable("fanout.other-history-refused");
        string obstacle = $"it has another history than this copy, although the cluster's name is the same: {evidence}. Check --from; if "
            + "the cluster was created again, restored or rolled back, delete the read replica's data folder and start it again";
        _refused = link.Source;
        published.ShowConflict($"{link.Source.PublishAddress} cannot be followed: {obstacle}");
        ForgetSource();
        await AbandonReceiptAsync();
        await LeaveAsync(link, obstacle, cancellationToken);
    }

    /// <summary>Drops what a member has published, since it may not apply to the next one.</summary>
    private void ForgetSource()
    {
        _history.Reset();
        _behindSince = null;
        _pending.Clear();
        _known = Math.Min(_known, Machine.AppliedIndex);
        _standing = 0;
    }

    /// <summary>
    /// Leaves a member that cannot be followed. The next one is tried at once; if all fail, the round repeats after a growing delay.
    /// </summary>
    private async Task LeaveAsync(FeedLink link, string obstacle, CancellationToken cancellationToken)
    {
        platform.Probes.Reachable("fanout.source-refused");
        FanoutLog.SourceNotFollowed(logger, options.Name, link.Source.PublishAddress, obstacle);
        published.ShowObstacle($"{link.Source.PublishAddress} cannot be followed: {obstacle}");
        _link = null;
        await link.CloseAsync();
        _obstacles++;
        if (_obstacles % options.Sources.Length != 0)
        {
            await FollowNextAsync(cancellationToken);
            return;
        }

        TimeSpan pause = options.SilenceLimit * (_obstacles / options.Sources.Length);
        _followAgainAt = Now + (pause < PauseMax ? pause : PauseMax);
    }

    /// <summary>
    /// A member that is cut off from the majority still sends beats, but never another entry. The replica takes what the member has, and
    /// then tries the next one. It keeps its health, so that it stays ready for reads even if the whole cluster has no leader.
    /// </summary>
    private async Task TakeNoLeaderAsync(CancellationToken cancellationToken)
    {
        _behindSince = null;
        _hasHeardNoLeader = true;
        if (_withoutLeader.Link != _links || _withoutLeader.Known != _known || _known >= store.Next)
        {
            _withoutLeader = (_links, _known, Now);
        }
        else if (Now - _withoutLeader.Since >= options.SilenceLimit && options.Sources.Length > 1 && _link is { } link)
        {
            platform.Probes.Reachable("fanout.source-without-leader");
            FanoutLog.SourceWithoutLeader(logger, options.Name, link.Source.ControlAddress);
            _link = null;
            await link.CloseAsync();
            await FollowNextAsync(keepsHealth: true, cancellationToken);
        }
    }

    private async Task TickAsync(CancellationToken cancellationToken)
    {
        store.Tick(Now);
        if (_link is null ? Now >= _followAgainAt : Silence >= options.SilenceLimit)
        {
            await FollowNextAsync(cancellationToken);
            return;
        }

        if (_link is null || !_isTrusted)
        {
            return;
        }

        if (Now - _reportedAt >= options.ReportInterval)
        {
            await ReportAsync(cancellationToken);
        }

        if (_call.IsWaiting && Now - _call.AskedAt >= options.RequestLimit)
        {
            await RepeatAsync(cancellationToken);
        }
    }

    private async Task ReportAsync(CancellationToken cancellationToken)
    {
        _reportedAt = Now;
        _history.Reported();
        await _link!.SendAsync(new ReportMessage(++_reports, Machine.Applied, Machine.DurableIndex).Encode(), cancellationToken);
    }

    private Task FollowNextAsync(CancellationToken cancellationToken) => FollowNextAsync(keepsHealth: false, cancellationToken);

    private async Task FollowNextAsync(bool keepsHealth, CancellationToken cancellationToken)
    {
        FanoutSource next = options.Sources[(_firstSource + _links) % options.Sources.Length];
        if (_link is { } silent)
        {
            platform.Probes.Reachable("fanout.source-changed");
            platform.Probes.Always(
                _call.Failures >= options.FailuresMax || Now - silent.OpenedAt >= options.SilenceLimit, "fanout.young-link-is-not-left");
            FanoutLog.SourceSilent(logger, options.Name, silent.Source.ControlAddress, Silence, next.ControlAddress);
            _link = null;
            await silent.CloseAsync();
        }

        await AbandonReceiptAsync();
        _call.Reset();
        ForgetSource();
        _links++;
        _isTrusted = options.BindAddress is not null;
        try
        {
            _link = await FeedLink.OpenAsync(platform, options, next, _links, inbox, _counters, scope, cancellationToken);
        }
        catch (NetworkException exception)
        {
            FanoutLog.CannotBind(logger, options.Name, options.BindAddress ?? next.PublishAddress, exception.Message);
            return;
        }

        _lastPublicationAt = Now;
        _lastAnswerAt = Now;
        published.ShowSource(next.ControlAddress, _links, keepsHealth);
        if (_isTrusted)
        {
            await ReportAsync(cancellationToken);
        }
    }
}
