using SimGraph.Replication.Fanout.Wire;
using SimGraph.Runtime.Network;

namespace SimGraph.Replication.Fanout.Following;

/// <content>Chooses the member to follow, and switches to the next one.</content>
internal sealed partial class FollowLoop
{
    private static readonly TimeSpan PauseMax = TimeSpan.FromMinutes(1);

    private bool _isTrusted;
    private int _obstacles;
    private TimeSpan _followAgainAt;

    /// <summary>Called when a member has published under this cluster's name.</summary>
    private async Task TrustAsync(int link, CancellationToken cancellationToken)
    {
        if (_isTrusted || link != _links || _link is null)
        {
            return;
        }

        _isTrusted = true;
        _obstacles = 0;
        published.ShowObstacle(null);
        _lastAnswerAt = Now;
        await ReportAsync(cancellationToken);
    }

    /// <summary>
    /// Handles a member that cannot be followed. The next one is tried at once; if all fail, the round repeats after a growing delay.
    /// </summary>
    private async Task TakeObstacleAsync(int number, string obstacle, CancellationToken cancellationToken)
    {
        if (_isTrusted || number != _links || _link is not { } link)
        {
            return;
        }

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

    private async Task TickAsync(CancellationToken cancellationToken)
    {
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
        await _link!.SendAsync(new ReportMessage(++_reports, Machine.Applied, Machine.DurableIndex).Encode(), cancellationToken);
    }

    private async Task FollowNextAsync(CancellationToken cancellationToken)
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
        published.ShowSource(next.ControlAddress, _links);
        if (_isTrusted)
        {
            await ReportAsync(cancellationToken);
        }
    }
}
