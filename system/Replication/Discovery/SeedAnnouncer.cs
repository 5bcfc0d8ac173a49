// Announces this node to the seeds at startup and then periodically. This is how a new node becomes known and learns the members, and how
// two halves of a cluster that have forgotten each other reconnect.

using Microsoft.Extensions.Logging;
using SimGraph.Cluster.Discovery;
using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;

namespace SimGraph.Replication.Discovery;

/// <summary>Announces this node to the seeds.</summary>
internal sealed class SeedAnnouncer(
    IPlatform platform, DiscoveryOptions options, ISeedSource seeds, SharedMemberTable table, TaskScope scope, ILogger logger)
{
    public void Start() => scope.Run("announce", AnnounceAsync);

    private async Task AnnounceAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            IReadOnlyList<NetworkAddress> addresses = await seeds.FindAsync(cancellationToken);
            var announcements = new List<Task>();
            foreach (NetworkAddress address in addresses.Take(ISeedSource.SeedsMax))
            {
                if (address != table.Own.DiscoveryAddress)
                {
                    try
                    {
                        announcements.Add(scope.Run("seed", token => AnnounceAsync(address, token)).Completion);
                    }
                    catch (ScopeStoppedException)
                    {
                        // The service is stopping, which cancels the next wait.
                        break;
                    }
                }
            }

            await Join.AllAsync(announcements);
            bool isLonely = table.Snapshot().Healthy.Count == 1;
            await platform.Clock.DelayAsync(isLonely ? options.LonelyAnnounceInterval : options.AnnounceInterval, cancellationToken);
        }
    }

    private async Task AnnounceAsync(NetworkAddress address, CancellationToken cancellationToken)
    {
        try
        {
            await using DiscoveryConnection connection = await DiscoveryConnection.DialAsync(
                platform, address, options.DialLimit, cancellationToken);
            var request = new DiscoveryRequest(DiscoveryRequest.CurrentVersion, options.ClusterId, To: 0, WantsList: true, table.Own);
            (DiscoveryAnswer answer, TimeSpan askedAt) = await connection.AskAsync(request, options.ExchangeLimit, cancellationToken);
            table.Take(answer, askedAt);
        }
        catch (Exception exception) when (DiscoveryFailure.IsExpected(exception))
        {
            platform.Probes.Reachable("discovery.seed-failed");
            DiscoveryLog.SeedFailed(logger, address, exception.Message);
        }
    }
}
