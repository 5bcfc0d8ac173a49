// Names are resolved again on each call, because their hosts change. A name that fails to resolve, or times out, keeps its last result, so
// that a DNS outage does not break up a working cluster.

using Microsoft.Extensions.Logging;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Time;

namespace SimGraph.Cluster.Discovery;

/// <summary>Finds seeds by resolving DNS names.</summary>
public sealed class DnsSeedSource : ISeedSource
{
    private readonly object _gate = new();
    private readonly IPlatform _platform;
    private readonly TimeSpan _timeout;
    private readonly ILogger _logger;
    private readonly NetworkAddress[] _names;
    private readonly IReadOnlyList<string>[] _hosts;

    /// <param name="platform">Provides name resolution and the clock.</param>
    /// <param name="names">The names to resolve, each with the port to use for all its hosts.</param>
    /// <param name="limit">Timeout of one lookup; 3 s when null.</param>
    /// <exception cref="ArgumentException">There are too many names, or one lacks a host or port.</exception>
    public DnsSeedSource(IPlatform platform, IEnumerable<NetworkAddress> names, TimeSpan? limit = null)
    {
        ArgumentNullException.ThrowIfNull(platform);
        _platform = platform;
        _names = StaticSeedSource.Check(names);
        _hosts = [.. _names.Select(static _ => Array.Empty<string>())];
        _timeout = limit ?? TimeSpan.FromSeconds(3);
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(_timeout, TimeSpan.Zero, nameof(limit));
        _logger = platform.Logging.CreateLogger("SimGraph.Discovery");
    }

    public async Task<IReadOnlyList<NetworkAddress>> FindAsync(CancellationToken cancellationToken)
    {
        var seeds = new List<NetworkAddress>();
        for (int i = 0; i < _names.Length; i++)
        {
            foreach (string host in await ResolveAsync(i, cancellationToken))
            {
                var seed = new NetworkAddress(host, _names[i].Port);
                if (seeds.Count < ISeedSource.SeedsMax && !seeds.Contains(seed))
                {
                    seeds.Add(seed);
                }
            }
        }

        return seeds;
    }

    private async Task<IReadOnlyList<string>> ResolveAsync(int index, CancellationToken cancellationToken)
    {
        string failure;
        using var deadline = Deadline.After(_platform.Clock, _timeout, cancellationToken);
        try
        {
            IReadOnlyList<string> hosts = await _platform.Names.ResolveAsync(_names[index].Host, deadline.Token);
            lock (_gate)
            {
                _hosts[index] = hosts;
            }

            return hosts;
        }
        catch (NetworkException exception)
        {
            failure = exception.Message;
        }
        catch (OperationCanceledException) when (deadline.Expired)
        {
            failure = $"no answer within {_timeout.TotalSeconds:0.###} s";
        }

        ClusterLog.NameNotResolved(_logger, _names[index].Host, failure);
        _platform.Probes.Reachable("discovery.name-not-resolved");
        lock (_gate)
        {
            return _hosts[index];
        }
    }
}
