using SimGraph.Cluster.Discovery;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;

namespace SimGraph.Replication.Discovery;

/// <summary>Lets client libraries and tools query the members of a cluster without joining it.</summary>
public static class DiscoveryQuery
{
    private static readonly TimeSpan DialTimeout = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan ExchangeTimeout = TimeSpan.FromSeconds(5);

    /// <summary>
    /// Queries the seeds in order until one answers. Returns that seed and the members that it considers healthy, sorted by id. Pass their
    /// addresses to a client library.
    /// </summary>
    /// <exception cref="NetworkException">No seed answered; the message gives the reason for each.</exception>
    /// <exception cref="OperationCanceledException">The token was cancelled.</exception>
    public static async Task<IReadOnlyList<MemberRecord>> FindAsync(
        IPlatform platform, string clusterId, ISeedSource seeds, CancellationToken cancellationToken) =>
        await FindAsync(platform, clusterId, seeds, 0, cancellationToken);

    /// <summary>Starts with the seed at the given index, so that a repeated query can reach a different seed.</summary>
    internal static async Task<IReadOnlyList<MemberRecord>> FindAsync(
        IPlatform platform, string clusterId, ISeedSource seeds, int first, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(platform);
        ArgumentNullException.ThrowIfNull(clusterId);
        ArgumentNullException.ThrowIfNull(seeds);
        var failures = new List<string>();
        IReadOnlyList<NetworkAddress> addresses = await seeds.FindAsync(cancellationToken);
        for (int i = 0; i < addresses.Count; i++)
        {
            NetworkAddress seed = addresses[((first % addresses.Count) + i) % addresses.Count];
            try
            {
                await using DiscoveryConnection connection = await DiscoveryConnection.DialAsync(
                    platform, seed, DialTimeout, cancellationToken);
                var request = new DiscoveryRequest(DiscoveryRequest.CurrentVersion, clusterId, To: 0, WantsList: true, Announced: null);
                (DiscoveryAnswer answer, _) = await connection.AskAsync(request, ExchangeTimeout, cancellationToken);
                return [.. answer.Others.Append(answer.Own!).OrderBy(static record => record.Node)];
            }
            catch (Exception exception) when (DiscoveryFailure.IsExpected(exception))
            {
                failures.Add(exception.Message);
            }
        }

        throw new NetworkException(
            NetworkError.Unreachable,
            failures.Count == 0 ? "there is no seed to ask for the members" : $"no seed answered: {string.Join("; ", failures)}");
    }
}
