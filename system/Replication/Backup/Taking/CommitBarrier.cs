// A member serves backups from its own state, which lacks the newer writes if it lags or is cut off. Only a leader that a majority still
// follows knows how far the log is committed. It proves that by answering a linearizable query, so the index that it has applied afterwards
// includes every acknowledged write. Members of all releases answer both requests.

using SimGraph.Cluster.Consensus;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Time;
using SimGraph.Storage.Log;

namespace SimGraph.Replication.Backup.Taking;

/// <summary>Makes sure that a member is current, unless <see cref="BackupOptions.AllowsStale"/> is set.</summary>
internal sealed class CommitBarrier(IPlatform platform, BackupOptions options)
{
    /// <summary>Waits until a member has applied every entry that was committed before the call.</summary>
    /// <param name="source">The member.</param>
    /// <param name="end">The last entry of the backup; the default value for a new one.</param>
    /// <param name="cancellationToken">Cancels the wait.</param>
    /// <exception cref="BackupException">The cluster has not committed the end of the backup.</exception>
    /// <exception cref="SourceFailedException">No leader confirms the index, or the member does not reach it.</exception>
    public async Task PassAsync(BackupSource source, LogPosition end, CancellationToken cancellationToken)
    {
        if (options.AllowsStale)
        {
            return;
        }

        LogPosition committed = await source.ConfirmLeadershipAsync(cancellationToken) is { } leader
            ? await AskLeaderAsync(source, leader, cancellationToken)
            : await source.ReadAppliedAsync(cancellationToken);
        if (committed.Index < end.Index)
        {
            throw SourceCheck.OtherHistory(source, $"the backup ends at {end}, but the cluster has committed only {committed}");
        }

        TimeSpan giveUpAt = platform.Clock.Elapsed() + options.RequestLimit;
        while (await source.ReadAppliedAsync(cancellationToken) is var applied && applied.Index < committed.Index)
        {
            if (platform.Clock.Elapsed() >= giveUpAt)
            {
                throw new SourceFailedException($"{source.Address} lags: it has applied only {applied}, and {committed} is committed");
            }

            await platform.Clock.DelayAsync(options.RetryDelayMin, cancellationToken);
        }
    }

    private async Task<LogPosition> AskLeaderAsync(BackupSource source, NetworkAddress address, CancellationToken cancellationToken)
    {
        ClusterUid cluster = await source.ReleaseAsync(cancellationToken);
        try
        {
            await using BackupSource leader = await BackupSource.ConnectAsync(platform, options, address, cancellationToken);
            if (await leader.ConfirmLeadershipAsync(cancellationToken) is not null)
            {
                throw new SourceFailedException($"{address} no longer leads");
            }

            ClusterUid led = await leader.ReleaseAsync(cancellationToken);
            return cluster.IsKnown && led.IsKnown && led.Value != cluster.Value
                ? throw new SourceFailedException($"{address} leads another cluster")
                : await leader.ReadAppliedAsync(cancellationToken);
        }
        catch (SourceFailedException failure)
        {
            throw source.NotCurrent($"its leader does not confirm what is committed: {failure.Message}");
        }
    }
}
